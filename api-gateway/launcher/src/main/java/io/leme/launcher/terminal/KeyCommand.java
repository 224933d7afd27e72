package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.history.Location;
import io.leme.client.history.Moment;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.maintenance.FollowProgress;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.common.time.HumanTime;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.gateway.history.store.StoreStatus;
import io.leme.launcher.terminal.KeyServerChoice.Server;
import io.leme.launcher.terminal.api.ClusterOptions;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.key.EscapedBytes;
import io.leme.launcher.terminal.key.KeyDocuments;
import io.leme.launcher.terminal.key.KeyTransition;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.launcher.terminal.top.EndpointOptions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A command that calls a store or a gateway about one key or prefix.
abstract class KeyCommand {
    private static final List<String> OF_OBJECTS =
            List.of(
                    "--all-namespaces",
                    "--heartbeats",
                    "--no-status",
                    "--selector",
                    "--field-selector",
                    "--show-managed-fields");

    final CommandLine line;
    final Terminal terminal;
    final ChangePrinter printer;
    final ByteSequence key;
    private final boolean isPrefix;
    private boolean wasBehind;
    private boolean throughGateway;

    KeyCommand(CommandLine line, Terminal terminal) {
        this(line, terminal, line.operands(), line.declares("--prefix") && line.isOn("--prefix"));
    }

    /// @param words the operands that name keys
    KeyCommand(CommandLine line, Terminal terminal, List<String> words, boolean isPrefix) {
        this.line = line;
        this.terminal = terminal;
        this.printer = new ChangePrinter(terminal, false);
        this.isPrefix = isPrefix;
        if (words.size() != 1 || (words.getFirst().isEmpty() && !isPrefix)) {
            throw new UsageException(
                    line.declares("--prefix")
                            ? "name one key, or one prefix with --prefix ('' for all keys)"
                            : "the key is empty");
        }
        this.key = EscapedBytes.parse(wellFormed(words.getFirst(), "write its bytes as \\xNN"));
    }

    /// The JVM has replaced each byte of an argument that is not UTF-8 by U+FFFD.
    static String wellFormed(String argument, String remedy) {
        if (argument.contains("\uFFFD")) {
            throw new UsageException("an argument is not UTF-8, or has U+FFFD: " + remedy);
        }
        return argument;
    }

    /// A variable alone does not divert a line from a kubeconfig, because `pods` is a valid key
    /// too. No type begins with a slash.
    static boolean isSelected(CommandLine line, Terminal terminal) {
        if (!line.declares("--namespace")) {
            return false;
        }
        var endpoints = new EndpointOptions(line);
        boolean selectsStore = endpoints.selectsStore(terminal, OF_OBJECTS, List.of());
        if (!line.declares("--keys")) {
            return true;
        }
        Optional<String> ofObjects = OF_OBJECTS.stream().filter(line.given()::contains).findFirst();
        ofObjects.ifPresent(flag -> line.exclude(flag, "--prefix", "--keys"));
        return ofObjects.isEmpty()
                && (endpoints.isGiven()
                        || line.isOn("--keys")
                        || line.isGiven("--prefix")
                        || hasOutput(line, "raw")
                        || line.operands().stream().anyMatch(word -> word.startsWith("/"))
                        || ((selectsStore || line.operands().size() == 1)
                                && !endpoints.needsGateway(List.of("--namespace"))
                                && !new ClusterOptions(line).hasKubeconfig(terminal)));
    }

    /// Whether a line that is taken for objects would be valid for a key too.
    static boolean mayBeMeant(CommandLine line) {
        return line.declares("--keys")
                && line.operands().size() == 1
                && !line.operands().contains("")
                && !hasOutput(line, "yaml")
                && OF_OBJECTS.stream().noneMatch(line.given()::contains);
    }

    private static boolean hasOutput(CommandLine line, String format) {
        return line.declares("--output") && line.text("--output").equalsIgnoreCase(format);
    }

    /// @throws TerminalFailure to end with its message
    abstract void run(SelectedKeys keys) throws InterruptedException;

    /// After [#run] has returned.
    int exitCode() {
        return 0;
    }

    /// @return the exit code
    final int connectAndRun() throws InterruptedException {
        runOn(choice().connect(true));
        return exitCode();
    }

    /// Runs only if the key exists or has a history, and is silent otherwise.
    final boolean runIfKeyIsKnown() throws InterruptedException {
        Server server;
        try {
            server = choice().connect(false);
        } catch (TerminalFailure _) {
            return false;
        }
        if (!new SelectedKeys(server.client(), range()).areKnown()) {
            server.client().close();
            return false;
        }
        runOn(server);
        return true;
    }

    private KeyServerChoice choice() {
        return new KeyServerChoice(line, terminal, key, range());
    }

    private KeyRange range() {
        return isPrefix ? KeyRange.prefix(key) : KeyRange.single(key);
    }

    private void runOn(Server server) throws InterruptedException {
        throughGateway = server.isGateway();
        try (LemeClient client = server.client()) {
            warnIfBehind(client);
            run(new SelectedKeys(client, range()));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.UNIMPLEMENTED) {
                throw throughGateway
                        ? new TerminalFailure(
                                "the server has no keys, or no history of them: " + failure.text())
                        : new TerminalFailure(
                                "the store has no History service: it is etcd, or an older release",
                                "Follow it with 'leme store --follow', and query the standby.");
            }
            boolean lacksRight = throughGateway && failure.code() == ErrorCode.PERMISSION_DENIED;
            throw new TerminalFailure(
                    failure.text(),
                    lacksRight
                            ? "Keys need RBAC's rights on keys.kv.leme.io in the namespace."
                            : advice(failure));
        }
    }

    /// Warns once for each time that a standby falls behind, because its history and serializable
    /// reads do not ask the source.
    final void warnIfBehind(LemeClient client) {
        if (throughGateway) {
            return;
        }
        try {
            FollowProgress progress = client.maintenance().followProgress();
            if (progress.isBehind() && !wasBehind) {
                terminal.note("Warning: " + StoreStatus.BEHIND + ". See 'leme status'.");
            }
            wasBehind = progress.isBehind();
        } catch (StoreException failure) {
            // etcd lacks this call, and the command's own calls explain a refusal better.
            if (failure.family() == ErrorFamily.NOT_NOW) {
                throw failure;
            }
        }
    }

    /// What to do after a failed call; may be empty.
    String advice(StoreException failure) {
        return failure.is(ErrorReason.PERMISSION_DENIED)
                ? "You need a role that may read " + subject() + "."
                : "";
    }

    /// Such as `the key '/a'`.
    final String subject() {
        return (isPrefix ? "the prefix '" : "the key '") + EscapedBytes.key(key) + "'";
    }

    /// The moment that a flag names; empty if it is before the history.
    final Optional<Moment> locate(String flag, SelectedKeys keys) {
        return keys.locate(TypedMoment.name(line, flag, terminal::clock));
    }

    /// @throws TerminalFailure if the moment is before the history
    final Moment moment(String flag, SelectedKeys keys) {
        return locate(flag, keys).orElseThrow(() -> tooOld(flag, keys));
    }

    final TerminalFailure tooOld(String flag, SelectedKeys keys) {
        return new TerminalFailure(
                line.nameOf(flag) + ": the history does not reach back to " + line.text(flag),
                beginning(keys.bounds()));
    }

    final String beginning(Location bounds) {
        String text = "The history begins at " + describe(bounds.oldest()) + ".";
        Moment stamped = bounds.oldestStamped();
        if (bounds.oldest().time() != null) {
            return text;
        }
        return text
                + (stamped == null ? " Its revisions" : " Revisions before " + describe(stamped))
                + " have no time: name them by number.";
    }

    final String describe(Moment moment) {
        Instant time = moment.time();
        String revision = "revision " + moment.revision();
        return time == null
                ? revision
                : HumanTime.format(time, terminal.clock().getZone()) + " (" + revision + ")";
    }

    final void printDifferences(KeyTransition transition, DiffLimits limits) {
        ObjectNode json = KeyDocuments.differences(transition, limits);
        terminal.out().line(printer.subject(json));
        printer.differences(json);
    }
}
