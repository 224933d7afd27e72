package io.leme.launcher.terminal;

import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.common.cli.CommandLine;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Terminal;
import java.io.IOException;

/// `leme put KEY [VALUE]`.
final class KeyPutCommand extends KeyCommand {
    /// Far above the default limit of a store, which gives its own refusal.
    private static final int MAX_INPUT_MEBIBYTES = 32;

    KeyPutCommand(CommandLine line, Terminal terminal) {
        super(line, terminal, line.operands().subList(0, 1));
    }

    @Override
    void run(SelectedKeys keys) {
        ByteSequence value =
                line.operands().size() > 1 ? ByteSequence.utf8(line.operands().get(1)) : input();
        long revision = keys.client().kv().put(key, value).revision();
        terminal.out().line("Wrote " + subject() + " at revision " + revision + ".");
    }

    /// No input is refused as by etcdctl, because a failed pipe would otherwise erase the value.
    private ByteSequence input() {
        terminal.keyboard()
                .ifPresent(_ -> terminal.note("Type the value, and end it with Ctrl-D."));
        try {
            byte[] value = terminal.in().readNBytes(MAX_INPUT_MEBIBYTES << 20);
            if (value.length == MAX_INPUT_MEBIBYTES << 20) {
                throw new TerminalFailure("a value must be below " + MAX_INPUT_MEBIBYTES + " MiB");
            }
            if (value.length == 0) {
                throw new TerminalFailure(
                        "standard input is empty", "For an empty value, give '' after the key.");
            }
            return ByteSequence.wrap(value);
        } catch (IOException e) {
            throw new TerminalFailure("can't read standard input: " + e.getMessage());
        }
    }

    @Override
    String advice(StoreException failure) {
        return adviceAfterWrite(failure);
    }
}
