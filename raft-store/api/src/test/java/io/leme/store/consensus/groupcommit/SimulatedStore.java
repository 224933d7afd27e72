package io.leme.store.consensus.groupcommit;

import io.leme.store.base.DelayedExecutor;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Envelope;
import io.leme.store.command.Result;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.EntryLog;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.fairness.Requester;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Three members in virtual time, with the real group commit and a model of processors, disks and
/// the network. The first member leads. Clients use none of the members' processors.
final class SimulatedStore {
    // The assumed costs on a member's processor.
    private static final long CALL_NANOS = 10_000;
    private static final long FORWARD_NANOS = 20_000;
    private static final long ENTRY_NANOS = 200_000;
    private static final long APPLY_NANOS = 5_000;
    private static final long NANOS_PER_BYTE = 2;
    private static final long CLIENT_DELAY_NANOS = 100_000;

    final VirtualTime time = new VirtualTime();
    private final Hardware hardware;
    private final List<Member> members;
    private final LeaderGroupCommit leader;

    record Hardware(long roundTripNanos, long syncNanos) {}

    SimulatedStore(Hardware hardware, Set<SchedulingRule> rules) {
        this.hardware = hardware;

        members = IntStream.range(0, 3).mapToObj(id -> new Member(id, rules)).toList();

        var log = new LeaderGroupCommit.Log(this::replicate, 8 << 20, hardware::roundTripNanos);
        leader = new LeaderGroupCommit(log, rules, time, DelayedExecutor.on(time));
        leader.synced(hardware.syncNanos);
    }

    /// Sends a command to a member, and runs `answered` when the answer is back at the client.
    void write(int member, Command command, Requester call, Runnable answered) {
        Member called = members.get(member % members.size());
        Runnable propose =
                () -> {
                    var _ =
                            called.commit
                                    .propose(command, CommandAuthor.NONE, call)
                                    .thenRun(() -> time.after(CLIENT_DELAY_NANOS, answered));
                };
        time.after(CLIENT_DELAY_NANOS, () -> called.processor.run(CALL_NANOS, propose));
    }

    /// The followers are alike, and each commits with the leader's flush notice.
    private CompletableFuture<Outcome> replicate(ByteBuffer entry) {
        List<Envelope> envelopes = EnvelopeCodec.decode(entry.duplicate());
        long bytesNanos = entry.remaining() * NANOS_PER_BYTE;
        var outcome = new CompletableFuture<Outcome>();
        Member first = members.getFirst();
        Runnable committed =
                () -> {
                    if (outcome.complete(new Outcome.Committed())) {
                        first.apply(envelopes, bytesNanos);
                    }
                };
        first.processor.run(
                ENTRY_NANOS + bytesNanos,
                () -> {
                    for (Member follower : members.subList(1, members.size())) {
                        Runnable synced =
                                () -> {
                                    send(committed);
                                    follower.apply(envelopes, bytesNanos);
                                };
                        send(() ->
                                follower.processor.run(
                                        ENTRY_NANOS + bytesNanos, () -> follower.sync(synced)));
                    }
                });
        return outcome;
    }

    private void send(Runnable arrived) {
        time.after(hardware.roundTripNanos / 2, arrived);
    }

    /// Runs one job at a time, in order.
    private final class Processor {
        private long freeNanos;

        void run(long nanos, Runnable done) {
            freeNanos = Math.max(freeNanos, time.nanos()) + nanos;
            time.after(freeNanos - time.nanos(), done);
        }
    }

    private final class Member implements EntryLog {
        private final int id;
        private final Processor processor = new Processor();
        private final GroupCommit commit;
        private final List<Runnable> unsynced = new ArrayList<>();
        private boolean syncing;

        Member(int id, Set<SchedulingRule> rules) {
            this.id = id;

            var limits =
                    new GroupCommitLimits(
                            1024, 1 << 20, 50_000, 1 << 30, 1 << 20, Duration.ofMinutes(1));
            var environment =
                    new GroupCommitEnvironment(
                            time,
                            () -> Envelope.NO_TIME,
                            rules,
                            new CompletionExecutors(Runnable::run),
                            time);
            commit =
                    new GroupCommit(
                            id,
                            0,
                            this,
                            limits,
                            new LeaderHistory(time, Duration.ofSeconds(1)),
                            environment);
            commit.synced(hardware.syncNanos);
        }

        /// One sync covers all entries that were written before it began, as in Ratis.
        void sync(Runnable synced) {
            unsynced.add(synced);
            syncIfIdle();
        }

        private void syncIfIdle() {
            if (syncing || unsynced.isEmpty()) {
                return;
            }
            syncing = true;
            List<Runnable> covered = List.copyOf(unsynced);
            unsynced.clear();
            time.after(
                    hardware.syncNanos,
                    () -> {
                        syncing = false;
                        covered.forEach(Runnable::run);
                        syncIfIdle();
                    });
        }

        void apply(List<Envelope> envelopes, long bytesNanos) {
            int commands = envelopes.stream().mapToInt(each -> each.commands().size()).sum();
            processor.run(
                    commands * APPLY_NANOS + bytesNanos,
                    () -> {
                        for (Envelope each : envelopes) {
                            commit.applied(
                                    each,
                                    Collections.nCopies(
                                            each.commands().size(), new Result.Done(1)));
                        }
                    });
        }

        @Override
        public CompletableFuture<Outcome> submit(byte[] envelope) {
            if (id == 0) {
                return leader.append(ByteBuffer.wrap(envelope));
            }
            var outcome = new CompletableFuture<Outcome>();
            Runnable append =
                    () -> {
                        var _ =
                                leader.append(ByteBuffer.wrap(envelope))
                                        .thenAccept(known -> send(() -> outcome.complete(known)));
                    };
            processor.run(
                    FORWARD_NANOS,
                    () -> send(() -> members.getFirst().processor.run(FORWARD_NANOS, append)));
            return outcome;
        }

        @Override
        public int maxEntryBytes() {
            return 8 << 20;
        }

        @Override
        public long roundTripNanos() {
            return hardware.roundTripNanos;
        }

        @Override
        public CompletableFuture<Void> caughtUp() {
            return new CompletableFuture<>();
        }
    }
}
