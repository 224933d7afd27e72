package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.lease.LeaseGrant;
import io.leme.common.cli.CommandLine;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Terminal;
import java.io.IOException;

/// `leme kv put KEY [VALUE]`.
final class KeyPutCommand extends KeyWriteCommand {
    /// Far above the default limit of a store, which gives its own refusal.
    private static final int MAX_INPUT_MEBIBYTES = 32;

    /// 0 for none.
    private final long ttlSeconds = line.isGiven("--ttl") ? ttlSeconds() : 0;

    KeyPutCommand(CommandLine line, Terminal terminal) {
        super(line, terminal);
    }

    @Override
    void run(SelectedKeys keys) {
        ByteSequence value =
                line.operands().size() > 1
                        ? ByteSequence.utf8(
                                wellFormed(
                                        line.operands().get(1), "send the value to standard input"))
                        : input();
        Kv kv = keys.client().kv();
        LeaseGrant lease =
                ttlSeconds > 0 ? keys.client().leases().grant(ttlSeconds) : new LeaseGrant(0, 0);
        PutOptions options = PutOptions.standard().withLease(lease.id());
        long revision;
        try {
            revision =
                    hasCondition()
                            ? writeIfUnchanged(kv, Operation.put(key, value, options)).revision()
                            : kv.put(key, value, options).revision();
        } catch (TerminalFailure | StoreException failure) {
            // An unused lease would count against the namespace's quota until it expires.
            boolean mayBeUsed =
                    failure instanceof StoreException e && e.family() != ErrorFamily.REJECTED;
            if (lease.id() != 0 && !mayBeUsed) {
                keys.client().leases().revokeAsync(lease.id()).exceptionally(_ -> 0L).join();
            }
            throw failure;
        }
        String text = "Wrote " + subject() + " at revision " + revision;
        ObjectNode json = document(key, revision);
        if (lease.id() != 0) {
            text += "; it expires in " + lease.ttlSeconds() + " s";
            json.put("lease", Long.toHexString(lease.id())).put("ttl", lease.ttlSeconds());
        }
        print(text + ".", json);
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
}
