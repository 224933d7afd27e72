package io.leme.launcher.terminal;

import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.DeleteResult;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.OperationResult;
import io.leme.client.kv.TxnResult;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Terminal;

/// `leme kv del KEY`.
final class KeyDeleteCommand extends KeyWriteCommand {
    KeyDeleteCommand(CommandLine line, Terminal terminal) {
        super(line, terminal);
        // An unset variable of a script gives the empty prefix too.
        if (key.size() == 0 && !line.isOn("--yes")) {
            throw new UsageException("the empty prefix deletes all keys, and needs --yes");
        }
    }

    @Override
    void run(SelectedKeys keys) {
        Kv kv = keys.client().kv();
        if (hasCondition()) {
            TxnResult result = writeIfUnchanged(kv, Operation.delete(key));
            report(
                    ((OperationResult.Delete) result.responses().getFirst()).result().deleted(),
                    result.revision());
        } else {
            DeleteResult result = kv.delete(keys.range(), DeleteOptions.standard());
            report(result.deleted(), result.revision());
        }
    }

    private void report(long deleted, long revision) {
        print(
                "Deleted %d key%s at revision %d."
                        .formatted(deleted, deleted == 1 ? "" : "s", revision),
                document(key, revision).put("deleted", deleted));
    }
}
