package io.leme.store.ratis.health;

import io.leme.store.consensus.Health.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ApplyThread;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/// Sensors that tell whether a part had work when they were last asked, and has not done it since.
/// A member without a quorum has no such part, because nothing is committed, and its threads go on.
///
/// They do nothing between two calls, and never wait. Threads: one.
public final class Stalls {
    private Stalls() {}

    /// The sensors of one member.
    ///
    /// @param threads each runs a task when a thread of Raft has done what it has to do now
    /// @param blocking runs a task that may wait for Raft's lock
    public static Map<Part, BooleanSupplier> of(
            RaftServer.Division division,
            LongSupplier appliedIndex,
            List<Executor> threads,
            Executor blocking) {
        RaftLog log = division.getRaftLog();
        Executor underLock =
                task ->
                        blocking.execute(() -> {
                            synchronized (division) {
                                task.run();
                            }
                        });
        return Map.of(
                Part.LOG, new OfLog(log),
                Part.APPLY,
                        new OfApply(
                                log::getLastCommittedIndex,
                                appliedIndex,
                                () -> ApplyThread.processorNanos(division)),
                Part.RAFT,
                        new OfThreads(
                                Stream.concat(Stream.of(underLock), threads.stream()).toList()));
    }

    private static final class OfLog implements BooleanSupplier {
        private final RaftLog log;
        private boolean hadWork;
        private long flushedBefore;

        OfLog(RaftLog log) {
            this.log = log;
        }

        @Override
        public boolean getAsBoolean() {
            long flushed = log.getFlushIndex();
            TermIndex last = log.getLastEntryTermIndex();
            boolean hasWork = last != null && flushed < last.getIndex();
            boolean stalled = hadWork && hasWork && flushed == flushedBefore;
            hadWork = hasWork;
            flushedBefore = flushed;
            return stalled;
        }
    }

    /// The apply thread stalls if it is behind and takes next to no processor time, so neither a
    /// backlog nor a long entry is a stall. An entry that takes more than [#MAX_ENTRY_TIME] counts
    /// as an endless loop.
    static final class OfApply implements BooleanSupplier {
        private static final Duration MAX_ENTRY_TIME = Duration.ofMinutes(10);

        /// More than a thread takes that only wakes up to wait again.
        private static final Duration MIN_STEP = Duration.ofMillis(5);

        private final LongSupplier committedIndex;
        private final LongSupplier appliedIndex;
        private final LongSupplier processorNanos;
        private long committedBefore = Long.MIN_VALUE;
        private long appliedBefore = Long.MIN_VALUE;
        private long entryBeganNanos;
        private long nanosBefore;

        OfApply(
                LongSupplier committedIndex,
                LongSupplier appliedIndex,
                LongSupplier processorNanos) {
            this.committedIndex = committedIndex;
            this.appliedIndex = appliedIndex;
            this.processorNanos = processorNanos;
        }

        @Override
        public boolean getAsBoolean() {
            long applied = appliedIndex.getAsLong();
            long nanos = processorNanos.getAsLong();
            boolean behind = applied < committedBefore;
            if (!behind || applied != appliedBefore) {
                entryBeganNanos = nanos;
            }
            boolean works =
                    nanos - nanosBefore >= MIN_STEP.toNanos()
                            && nanos - entryBeganNanos <= MAX_ENTRY_TIME.toNanos();
            committedBefore = committedIndex.getAsLong();
            appliedBefore = applied;
            nanosBefore = nanos;
            return behind && !works;
        }
    }

    /// Gives each thread a task, unless one of the last ones is not done.
    static final class OfThreads implements BooleanSupplier {
        private final List<Executor> threads;
        private final AtomicInteger pending = new AtomicInteger();

        OfThreads(List<Executor> threads) {
            this.threads = threads;
        }

        @Override
        public boolean getAsBoolean() {
            if (!pending.compareAndSet(0, threads.size())) {
                return true;
            }
            threads.forEach(thread -> thread.execute(pending::decrementAndGet));
            return false;
        }
    }
}
