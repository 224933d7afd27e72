package io.leme.launcher.terminal;

import io.leme.client.error.StoreException;
import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.DeleteResult;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Terminal;

/// `leme del KEY`.
final class KeyDeleteCommand extends KeyCommand {
    KeyDeleteCommand(CommandLine line, Terminal terminal) {
        super(line, terminal);
        // An unset variable of a script gives the empty prefix too.
        if (key.size() == 0 && !line.isOn("--yes")) {
            throw new UsageException("the empty prefix deletes all keys, and needs --yes");
        }
    }

    @Override
    void run(SelectedKeys keys) {
        DeleteResult result = keys.client().kv().delete(keys.range(), DeleteOptions.standard());
        terminal.out()
                .line(
                        "Deleted %d key%s at revision %d."
                                .formatted(
                                        result.deleted(),
                                        result.deleted() == 1 ? "" : "s",
                                        result.revision()));
    }

    @Override
    String advice(StoreException failure) {
        return adviceAfterWrite(failure);
    }
}
