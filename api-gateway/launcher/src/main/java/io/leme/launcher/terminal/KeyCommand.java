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
import io.leme.client.maintenance.Maintenance;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.common.time.HumanTime;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.gateway.history.store.StoreStatus;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.terminal.api.ClusterOptions;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.api.UpAddresses;
import io.leme.launcher.terminal.key.EscapedBytes;
import io.leme.launcher.terminal.key.KeyDocuments;
import io.leme.launcher.terminal.key.KeyTransition;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.launcher.terminal.top.EndpointOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A command that calls a store about one key or prefix.
abstract class KeyCommand {
    private static final List<String> OF_OBJECTS =
            List.of(
                    "--namespace",
                    "--all-namespaces",
                    "--heartbeats",
                    "--no-status",
                    "--selector",
                    "--field-selector",
                    "--show-managed-fields");

    /// Longer than a store's own timeout, whose error says more.
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    final CommandLine line;
    final Terminal terminal;
    final ChangePrinter printer;
    final ByteSequence key;
    private final boolean isPrefix;
    private boolean wasBehind;

    KeyCommand(CommandLine line, Terminal terminal) {
        this(line, terminal, line.operands());
    }

    /// @param words the operands that name keys
    KeyCommand(CommandLine line, Terminal terminal, List<String> words) {
        this.line = line;
        this.terminal = terminal;
        this.printer = new ChangePrinter(terminal, false);
        this.isPrefix = line.declares("--prefix") && line.isOn("--prefix");
        if (words.size() != 1 || (words.getFirst().isEmpty() && !isPrefix)) {
            throw new UsageException(
                    line.declares("--prefix")
                            ? "name one key, or one prefix with --prefix ('' for all keys)"
                            : "the key is empty");
        }
        this.key = EscapedBytes.parse(words.getFirst());
    }

    /// A variable alone does not divert a line from a kubeconfig, because `pods` is a valid key
    /// too. No type begins with a slash.
    static boolean isSelected(CommandLine line, Terminal terminal) {
        var endpoints = new EndpointOptions(line);
        boolean selectsStore = endpoints.selectsStore(terminal, OF_OBJECTS, List.of("--prefix"));
        if (endpoints.needsGateway(OF_OBJECTS)) {
            return false;
        }
        return !line.declares("--kubeconfig")
                || endpoints.isGiven()
                || line.isGiven("--prefix")
                || line.operands().stream().anyMatch(word -> word.startsWith("/"))
                || ((selectsStore || line.operands().size() == 1)
                        && !new ClusterOptions(line).hasKubeconfig(terminal));
    }

    /// @throws TerminalFailure to end with its message
    abstract void run(SelectedKeys keys) throws InterruptedException;

    final void connectAndRun() throws InterruptedException {
        var endpoints =
                new EndpointOptions(
                        line,
                        new ClusterOptions(line)
                                .namedDirectory(terminal)
                                .map(KeyCommand::addresses));
        try (LemeClient client = endpoints.connect(terminal, REQUEST_TIMEOUT)) {
            if (!endpoints.namesStore(terminal)) {
                requireDefaultStore(client.maintenance());
            }
            warnIfBehind(client);
            run(new SelectedKeys(client, isPrefix ? KeyRange.prefix(key) : KeyRange.single(key)));
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.UNIMPLEMENTED) {
                throw new TerminalFailure(
                        "the store has no History service: it is etcd, or an older release",
                        "Follow it with 'leme store --follow', and query the follower.");
            }
            throw new TerminalFailure(failure.text(), advice(failure));
        }
    }

    /// Warns once for each time that a follower falls behind, because its history and serializable
    /// reads do not ask the source.
    final void warnIfBehind(LemeClient client) {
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

    private static UpAddresses addresses(UpDataDirectory data) {
        return UpAddresses.of(data)
                .orElseThrow(() ->
                        new TerminalFailure(data.root() + " is not a data directory of 'leme up'"));
    }

    /// Fails without retries, because the user may have meant no store at all.
    private void requireDefaultStore(Maintenance store) {
        try {
            store.status(store.endpoints().getFirst());
        } catch (StoreException failure) {
            if (failure.family() == ErrorFamily.NOT_NOW) {
                throw new TerminalFailure(
                        failure.text(),
                        "Start 'leme store', name a store with --endpoints, or that of "
                                + "'leme up' with --data-dir."
                                + (line.declares("--kubeconfig")
                                        ? " Objects need a kubeconfig."
                                        : ""));
            }
        }
    }

    /// What to do after a failed call; may be empty.
    String advice(StoreException failure) {
        return failure.is(ErrorReason.PERMISSION_DENIED)
                ? "You need a role that may read " + subject() + "."
                : "";
    }

    /// The [#advice] of a command that only writes.
    static String adviceAfterWrite(StoreException failure) {
        if (failure.family() == ErrorFamily.UNKNOWN_OUTCOME) {
            return "The write may have taken effect: check with 'leme get'.";
        }
        return failure.code() == ErrorCode.PERMISSION_DENIED
                ? "Behind a gateway, write objects with kubectl; elsewhere, you need a "
                        + "role that may write."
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
