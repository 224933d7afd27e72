package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Txn;
import io.leme.client.kv.TxnResult;
import io.leme.common.cli.CommandLine;
import io.leme.launcher.terminal.DiffCommand.Format;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.key.EscapedBytes;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Terminal;
import java.time.Duration;
import java.util.OptionalLong;

/// What `leme kv put`, `del` and `lock` share: conditions, the time to live and the output.
abstract class KeyWriteCommand extends KeyCommand {
    private final Format format = line.choice("--output", Format.class);

    /// The revision of the key's last change that the line requires; 0 for no key.
    private final OptionalLong expected = expectedRevision();

    KeyWriteCommand(CommandLine line, Terminal terminal) {
        super(
                line,
                terminal,
                line.operands().subList(0, 1),
                line.declares("--prefix") && line.isOn("--prefix"));
    }

    private OptionalLong expectedRevision() {
        if (!line.given().contains("--if-revision")) {
            return line.declares("--if-absent") && line.isOn("--if-absent")
                    ? OptionalLong.of(0)
                    : OptionalLong.empty();
        }
        line.exclude("--if-revision", line.declares("--prefix") ? "--prefix" : "--if-absent");
        if (!line.text("--if-revision").matches("0|" + TypedMoment.REVISION)) {
            line.problem("--if-revision", "is not a revision");
        }
        return OptionalLong.of(line.longNumber("--if-revision"));
    }

    final boolean hasCondition() {
        return expected.isPresent();
    }

    /// @throws TerminalFailure if the condition is false
    final TxnResult writeIfUnchanged(Kv kv, Operation write) {
        TxnResult result =
                kv.txn(
                        Txn.when(Compare.unchangedSince(key, expected.orElseThrow()))
                                .then(write)
                                .otherwise(Operation.get(key)));
        if (result.succeeded()) {
            return result;
        }
        String state =
                result.range(0)
                        .first()
                        .map(found ->
                                " exists, and was last changed at revision " + found.modRevision())
                        .orElse(" does not exist");
        throw new TerminalFailure(
                TerminalFailure.Kind.CONDITION_FAILED,
                "nothing was changed, because " + subject() + state,
                "");
    }

    /// Rounded up, because leases count seconds.
    final long ttlSeconds() {
        Duration ttl = line.seconds("--ttl");
        if (!ttl.isPositive()) {
            line.problem("--ttl", "is not a positive duration");
        }
        return ttl.plusNanos(999_999_999).toSeconds();
    }

    /// Has the key, and a revision as a string like all output of these commands.
    static ObjectNode document(ByteSequence key, long revision) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("key", EscapedBytes.key(key))
                .put("revision", Long.toString(revision));
    }

    final void print(String text, ObjectNode json) {
        if (format == Format.JSON) {
            Documents.jsonLine(json, terminal.out());
        } else {
            terminal.out().line(text);
        }
    }

    @Override
    final String advice(StoreException failure) {
        if (failure.family() == ErrorFamily.UNKNOWN_OUTCOME) {
            return "The write may have taken effect: check with 'leme kv get'.";
        }
        return failure.code() == ErrorCode.PERMISSION_DENIED
                ? "Behind a gateway, write objects with kubectl and keys with 'leme kv';"
                        + " elsewhere, you need a role that may write."
                : "";
    }
}
