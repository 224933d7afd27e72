package io.leme.store.ratis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ApplyThread;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/// Detects a stalled part of Raft: one that had work at the last check, and has not advanced since.
/// A member without a quorum has no such part, because nothing is committed, and its threads go on.
///
/// Does nothing between two checks, and never waits. Threads: one at a time.
final class StallDetector {
    private final List<Part> parts;
    private final Map<String, Long> busyAt = new HashMap<>();

    /// @param progress changes whenever the part advances
    record Part(String name, BooleanSupplier hasWork, LongSupplier progress) {
        /// A part that is given a task at each look, unless the last one is not done.
        ///
        /// @param runner runs a task when the part has done what it has to do now
        static Part probed(String name, Executor runner) {
            var done = new AtomicLong();
            var given = new AtomicLong();
            BooleanSupplier giveTask =
                    () -> {
                        if (given.get() == done.get()) {
                            given.incrementAndGet();
                            runner.execute(done::incrementAndGet);
                        }
                        return true;
                    };
            return new Part(name, giveTask, done::get);
        }
    }

    StallDetector(List<Part> parts) {
        this.parts = List.copyOf(parts);
    }

    /// Watches the threads of one member.
    static StallDetector of(
            RaftServer.Division division, RaftThreads threads, LongSupplier appliedIndex) {
        RaftLog log = division.getRaftLog();
        Executor underLock =
                task ->
                        threads.completions()
                                .execute(() -> {
                                    synchronized (division) {
                                        task.run();
                                    }
                                });
        return new StallDetector(
                List.of(
                        Part.probed("the lock of Raft", underLock),
                        Part.probed("the periodic checks of Raft", threads.ticks()),
                        Part.probed("the timers of Raft", threads.timer()),
                        Part.probed("the reading of peer messages", threads::afterReading),
                        new Part(
                                "the writing of the log",
                                () -> hasUnwritten(log),
                                log::getFlushIndex),
                        new Part(
                                "the apply thread",
                                () -> appliedIndex.getAsLong() < log.getLastCommittedIndex(),
                                new ApplyProgress(
                                        appliedIndex,
                                        () -> ApplyThread.processorNanos(division)))));
    }

    private static boolean hasUnwritten(RaftLog log) {
        TermIndex last = log.getLastEntryTermIndex();
        return last != null && log.getFlushIndex() < last.getIndex();
    }

    /// The name of the first part that hangs.
    Optional<String> look() {
        List<String> stalled = new ArrayList<>();
        for (Part part : parts) {
            long progress = part.progress().getAsLong();
            Long before = busyAt.remove(part.name());
            if (part.hasWork().getAsBoolean()) {
                busyAt.put(part.name(), progress);
                if (before != null && before == progress) {
                    stalled.add(part.name());
                }
            }
        }
        return stalled.stream().findFirst();
    }

    /// A number that grows while the apply thread advances: with each entry, and within one long
    /// entry with the processor time that the thread takes. An entry that takes more than
    /// [#MAX_ENTRY_TIME] counts as an endless loop.
    ///
    /// Threads: one at a time.
    static final class ApplyProgress implements LongSupplier {
        private static final Duration MAX_ENTRY_TIME = Duration.ofMinutes(10);

        /// More than a thread takes that only wakes up to wait again.
        private static final Duration MIN_STEP = Duration.ofMillis(5);

        private final LongSupplier appliedIndex;
        private final LongSupplier processorNanos;
        private long index = Long.MIN_VALUE;
        private long entryBeganNanos;
        private long lastNanos;
        private long steps;

        ApplyProgress(LongSupplier appliedIndex, LongSupplier processorNanos) {
            this.appliedIndex = appliedIndex;
            this.processorNanos = processorNanos;
        }

        @Override
        public long getAsLong() {
            long applied = appliedIndex.getAsLong();
            long nanos = processorNanos.getAsLong();
            if (applied != index) {
                index = applied;
                entryBeganNanos = nanos;
                steps++;
            } else if (nanos - lastNanos >= MIN_STEP.toNanos()
                    && nanos - entryBeganNanos <= MAX_ENTRY_TIME.toNanos()) {
                steps++;
            }
            lastNanos = nanos;
            return steps;
        }
    }
}
