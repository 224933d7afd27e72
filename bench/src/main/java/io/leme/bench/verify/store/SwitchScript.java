package io.leme.bench.verify.store;

import io.leme.bench.verify.store.PromoteRun.Stage;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.load.Polling;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatus.Phase;
import io.leme.wire.rpc.RequestOp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// One switch, as an operator makes it: moves the clients to the standby, and runs `leme promote`
/// until it is promoted. After a violation no wait blocks, so that the round ends.
final class SwitchScript {

    private static final int MAX_COMMANDS = 12;
    private static final int SWITCHES_FOR_ONE_KILL = 3;

    private final SwitchRound.Settings settings;
    private final ClusterPair pair;
    private final Recording recording;
    private final SwitchCounts counts;
    private final Path logs;
    private final SplittableRandom random;
    private final SwitchFaults faults;
    private Optional<Stage> kill;
    private boolean killed;
    private int commands;
    private FollowStatus status = FollowStatus.getDefaultInstance();

    SwitchScript(
            SwitchRound.Settings settings,
            ClusterPair pair,
            Recording recording,
            SwitchCounts counts,
            Path logs,
            SplittableRandom random) {
        this.settings = settings;
        this.pair = pair;
        this.recording = recording;
        this.counts = counts;
        this.logs = logs;
        this.random = random;
        this.faults = new SwitchFaults(pair, settings.kinds(), recording, random.split());
        List<Stage> stages = List.of(Stage.values());
        this.kill =
                random.nextInt(SWITCHES_FOR_ONE_KILL) == 0
                        ? Optional.of(stages.get(random.nextInt(stages.size())))
                        : Optional.empty();
    }

    void run() throws IOException, InterruptedException {
        await(
                "the standby does not follow",
                () -> hasSettled() && status.getPhase() == Phase.FOLLOWING);
        pair.moveClientsToFollower();
        recover();
        long from = System.nanoTime();
        try (var closer = new Closer()) {
            var watches = new ArrayList<LastingWatch>();
            for (LocalMember member : pair.follower().members()) {
                if (!recording.hasViolations()) {
                    watches.add(closer.add(new LastingWatch(member, recording, settings.bound())));
                    watches.getLast().create();
                }
            }
            while (status.getPhase() != Phase.PROMOTED && !recording.hasViolations()) {
                attempt();
            }
            checkFence();
            for (LastingWatch watch : watches) {
                if (!recording.hasViolations()) {
                    watch.awaitEventAfter(status.getPromotedRevision(), !faults.begun().isEmpty());
                }
            }
        }
        count(from);
    }

    /// A command that was killed is repeated or aborted at once, while the faults last.
    private void attempt() throws IOException, InterruptedException {
        PromoteRun last = execute(false);
        if (recording.hasViolations()) {
            return;
        }
        boolean aborts = !last.hasSucceeded() && random.nextBoolean();
        if (killed && !aborts) {
            last = execute(false);
        } else if (aborts) {
            last = execute(true);
            counts.aborts += last.hasSucceeded() ? 1 : 0;
        }
        recover();
        boolean promoted = status.getPhase() == Phase.PROMOTED;
        if (last.hasSucceeded()
                ? promoted == aborts
                : last.hasPrinted(promoted ? "not promoted" : "too late")) {
            report(
                    Guarantee.PROMOTION,
                    "the standby is %s after:%n%s".formatted(status.getPhase(), last.output()));
        } else if (!promoted && commands >= MAX_COMMANDS) {
            report(Guarantee.LIVENESS, "leme promote keeps failing:\n" + last.output());
        }
    }

    /// Returns when the command has ended or was killed.
    private PromoteRun execute(boolean aborts) throws IOException, InterruptedException {
        Path log = logs.resolve("promote-%d-%d.log".formatted(counts.switches + 1, ++commands));
        try (var command = new PromoteRun(pair, aborts, log, random)) {
            if ((kill.isPresent() && !aborts) || (killed && random.nextBoolean())) {
                command.startProcess(settings.promoteCommand());
            } else {
                command.startThread();
            }
            killed = false;
            await(
                    "leme promote does not end",
                    Polling.FAST,
                    () -> {
                        faults.beginDue(command);
                        killed =
                                kill.isPresent()
                                        && command.hasReached(kill.get())
                                        && !command.hasEnded();
                        return killed || command.hasEnded();
                    });

            if (killed) {
                counts.kills.merge(kill.orElseThrow(), 1, Integer::sum);
                kill = Optional.empty();
            } else if (command.hasPrinted("too late")) {
                counts.lateAborts++;
            } else if (!command.hasSucceeded()) {
                counts.failedCommands++;
            }
            return command;
        }
    }

    /// Waits for the end of the faults and of the attempt. Clients must then be served without the
    /// help of an operator, so an aborted attempt may leave no fence.
    private void recover() throws IOException, InterruptedException {
        await("a fault does not end", () -> !faults.isActive());
        long from = System.nanoTime();
        await("the standby does not serve", () -> hasSettled() && recording.servedSince(from));
        recording.addRecovery(System.nanoTime() - from);
    }

    /// Whether each member of the standby serves reads, and no promotion is under way.
    private boolean hasSettled() {
        if (settings.kinds().contains(FaultKind.FULL_DISK)) {
            Stream.of(pair.source(), pair.follower())
                    .forEach(side -> side.members().getFirst().disarmSpaceAlarms());
        }
        // Asked before the reads too, because a fenced cluster that does not follow yet serves
        // them.
        Phase before = readStatus();
        return (before == Phase.FOLLOWING || before == Phase.PROMOTED)
                && pair.follower().members().stream()
                        .allMatch(member -> member.read(false).isAnswered())
                && readStatus() == before;
    }

    private Phase readStatus() {
        status =
                ClusterPair.status(pair.follower().members().getFirst())
                        .value()
                        .orElse(FollowStatus.getDefaultInstance());
        return status.getPhase();
    }

    /// Writes to each member of the former source, which may pass the revision of the promotion
    /// only as a standby.
    void checkFence() throws IOException, InterruptedException {
        for (LocalMember member : pair.source().members()) {
            var caller = new RoamingCaller(() -> List.of(member.endpoint()), recording, random);
            await(member + " does not respond", () -> member.status().isPresent());
            var _ = caller.send(Traffic.directWrite(recording));
            await(member + " does not tell its revision", () -> checkRevision(member));
        }
    }

    /// @return false if the member has not responded
    private boolean checkRevision(LocalMember member) {
        Optional<Long> revision = member.status().map(own -> own.getHeader().getRevision());
        Optional<Phase> phase =
                pair.source().isEtcd()
                        ? Optional.of(Phase.NONE)
                        : ClusterPair.status(member).value().map(FollowStatus::getPhase);
        if (revision.isEmpty() || phase.isEmpty()) {
            return false;
        }
        if (revision.get() > status.getPromotedRevision()
                && (phase.get() == Phase.NONE || phase.get() == Phase.PROMOTED)) {
            report(
                    Guarantee.PROMOTION,
                    "both clusters take writes: %s is at revision %d after the promotion at %d"
                            .formatted(member, revision.get(), status.getPromotedRevision()));
        }
        return true;
    }

    private void count(long from) {
        faults.begun().forEach(fault -> counts.faults.merge(fault.stage(), 1, Integer::sum));
        if (recording.hasViolations()) {
            return;
        }
        counts.switches++;
        if (faults.begun().isEmpty()) {
            List<String> names = pair.serving().stream().map(LocalMember::name).toList();
            counts.addWithoutFault(
                    recording.history().kvCalls().stream()
                            .filter(call ->
                                    call.invoked() - from > 0 && names.contains(call.member()))
                            .filter(call ->
                                    !Transactions.requests(call.request())
                                            .allMatch(RequestOp::hasRequestRange))
                            .toList());
        }
    }

    private void await(String failure, Polling.Condition<IOException> condition)
            throws IOException, InterruptedException {
        await(failure, Polling.NORMAL, condition);
    }

    /// Meanwhile ends faults, and restarts the members that a fault has made exit.
    private void await(String failure, Duration interval, Polling.Condition<IOException> condition)
            throws IOException, InterruptedException {
        Polling.Condition<IOException> over =
                () -> {
                    faults.endDue();
                    for (ClusterPair.Side side : List.of(pair.source(), pair.follower())) {
                        side.cluster()
                                .supervise()
                                .ifPresent(exit -> recording.addViolation("crash", exit));
                    }
                    return recording.hasViolations() || condition.holds();
                };
        if (!recording.hasViolations() && !Polling.until(settings.bound(), interval, over)) {
            report(
                    Guarantee.LIVENESS,
                    "%s within %d s; the standby reports {%s}"
                            .formatted(
                                    failure, settings.bound().toSeconds(), MessageText.of(status)));
        }
    }

    private void report(Guarantee guarantee, String text) {
        if (!recording.hasViolations()) {
            recording.add(
                    guarantee.broken(
                            System.nanoTime(),
                            "switch %d, with the faults %s: %s"
                                    .formatted(counts.switches + 1, faults.begun(), text)));
        }
    }
}
