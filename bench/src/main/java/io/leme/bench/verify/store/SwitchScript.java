package io.leme.bench.verify.store;

import io.leme.bench.verify.ActiveFaults;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.MessageText;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.recording.MemberWatchStream;
import io.leme.bench.verify.recording.Recording;
import io.leme.bench.verify.store.PromoteRun.Stage;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Polling.Condition;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatus.Phase;
import io.leme.wire.rpc.AlarmType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// One switch, as an operator makes it: moves the clients to the standby, and runs `leme promote`
/// until it is promoted.
final class SwitchScript {
    private static final List<Stage> STAGES = List.of(Stage.values());
    private static final int MAX_COMMANDS = 12;
    private static final int SWITCHES_FOR_ONE_KILL = 3;

    private final SwitchRound settings;
    private final ClusterPair pair;
    private final Recording recording;
    private final SwitchCounts counts;
    private final KeyTraffic traffic;
    private final RoundContext round;
    private final SplittableRandom random;
    private final ActiveFaults active;
    private final SwitchFaults faults;
    private Optional<Stage> kill;
    private boolean killed;
    private int commands;
    private FollowStatus status = FollowStatus.getDefaultInstance();

    SwitchScript(SwitchRound settings, ClusterPair pair, KeyTraffic traffic, SwitchCounts counts) {
        this.settings = settings;
        this.pair = pair;
        this.recording = traffic.recording();
        this.traffic = traffic;
        this.counts = counts;
        this.round = recording.round();
        this.random = round.plan().newRandom();
        this.active = new ActiveFaults(round);
        this.faults = new SwitchFaults(pair, settings.leme().kinds(), active, random.split());
        boolean kills = random.nextInt(SWITCHES_FOR_ONE_KILL) == 0;
        this.kill = kills ? Optional.of(RoundContext.any(STAGES, random)) : Optional.empty();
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
                if (!round.hasViolations()) {
                    var stream =
                            closer.add(new MemberWatchStream(member.endpoint(), recording::add));
                    watches.add(new LastingWatch(member, member.process(), stream, round));
                    watches.getLast().create();
                }
            }
            while (status.getPhase() != Phase.PROMOTED && !round.hasViolations()) {
                attempt();
            }
            checkFence();
            for (LastingWatch watch : watches) {
                if (!round.hasViolations()) {
                    watch.awaitEventAfter(status.getPromotedRevision(), !faults.begun().isEmpty());
                }
            }
        }
        count(from);
    }

    /// A command that was killed is repeated or aborted at once, while the faults last.
    private void attempt() throws IOException, InterruptedException {
        PromoteRun last = execute(false);
        if (round.hasViolations()) {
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
        String name = "promote-%d-%d.log".formatted(counts.switches + 1, ++commands);
        Path log = round.plan().directory().resolve(name);
        try (var command = new PromoteRun(pair, aborts, log, random)) {
            if ((kill.isPresent() && !aborts) || (killed && random.nextBoolean())) {
                command.startProcess(settings.promoteCommand());
            } else {
                command.startThread();
            }
            killed = false;
            await("leme promote does not end", Polling.FAST, () -> isOver(command));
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

    /// Begins the faults that are due. True if the command has ended, or is to be killed.
    private boolean isOver(PromoteRun command) throws IOException, InterruptedException {
        faults.beginDue(command);
        killed = kill.isPresent() && command.hasReached(kill.get()) && !command.hasEnded();
        return killed || command.hasEnded();
    }

    /// Waits for the end of the faults and of the attempt. Clients must then be served without the
    /// help of an operator, so an aborted attempt may leave no fence.
    private void recover() throws IOException, InterruptedException {
        await("a fault does not end", active::endDue);
        long from = System.nanoTime();
        await("the standby does not serve", () -> hasSettled() && traffic.servedSince(from));
        round.addRecovery(System.nanoTime() - from);
    }

    /// Whether each member of the standby serves reads, and no promotion is under way.
    private boolean hasSettled() {
        if (settings.leme().kinds().contains(FaultKind.FULL_DISK)) {
            pair.source().members().getFirst().disarm(AlarmType.NOSPACE);
            pair.follower().members().getFirst().disarm(AlarmType.NOSPACE);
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
        LocalMember first = pair.follower().members().getFirst();
        status = ClusterPair.status(first).orElse(FollowStatus.getDefaultInstance());
        return status.getPhase();
    }

    /// Writes to each member of the former source, which may pass the revision of the promotion
    /// only as a standby.
    void checkFence() throws IOException, InterruptedException {
        for (LocalMember member : pair.source().members()) {
            var caller = new RoamingCaller(() -> List.of(member.endpoint()), recording);
            await(member + " does not respond", () -> member.status().isPresent());
            var _ = caller.writeDirectly();
            await(member + " does not tell its revision", () -> checkRevision(member));
        }
    }

    /// @return false if the member has not responded
    private boolean checkRevision(LocalMember member) {
        Optional<Long> revision = member.status().map(own -> own.getHeader().getRevision());
        Optional<Phase> phase =
                pair.source().isEtcd()
                        ? Optional.of(Phase.NONE)
                        : ClusterPair.status(member).map(FollowStatus::getPhase);
        if (revision.isEmpty() || phase.isEmpty()) {
            return false;
        }
        long promoted = status.getPromotedRevision();
        if (revision.get() > promoted
                && (phase.get() == Phase.NONE || phase.get() == Phase.PROMOTED)) {
            report(
                    Guarantee.PROMOTION,
                    "both clusters take writes: %s is at revision %d after the promotion at %d"
                            .formatted(member, revision.get(), promoted));
        }
        return true;
    }

    private void count(long from) {
        faults.begun().forEach(fault -> counts.faults.merge(fault.stage(), 1, Integer::sum));
        if (round.hasViolations()) {
            return;
        }
        counts.switches++;
        if (faults.begun().isEmpty()) {
            List<String> names = pair.serving().stream().map(LocalMember::name).toList();
            Stream<KvCall> calls = recording.since(from, KvCall.class);
            counts.addWithoutFault(
                    calls.filter(call -> call.invoked() - from > 0 && call.mayWrite())
                            .filter(call -> names.contains(call.member()))
                            .toList());
        }
    }

    private void await(String failure, Condition<IOException> condition)
            throws IOException, InterruptedException {
        await(failure, Polling.NORMAL, condition);
    }

    /// Meanwhile ends the faults that are due.
    private void await(String failure, Duration interval, Condition<IOException> condition)
            throws IOException, InterruptedException {
        Duration bound = round.plan().bound();
        Condition<IOException> over =
                () -> {
                    var _ = active.endDue();
                    return condition.holds();
                };
        if (round.timesOut(bound, interval, over)) {
            String text = "%s within %d s; the standby reports {%s}";
            report(
                    Guarantee.LIVENESS,
                    MessageText.format(text, failure, bound.toSeconds(), status));
        }
    }

    private void report(Guarantee guarantee, String problem) {
        if (!round.hasViolations()) {
            String text = "switch %d, with the faults %s: %s";
            round.addViolation(guarantee, text, counts.switches + 1, faults.begun(), problem);
        }
    }
}
