package io.leme.store.consensus.groupcommit;

import io.leme.store.base.DelayedExecutor;
import io.leme.store.base.Ticker;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.groupcommit.WriteScheduler.Batch;
import io.leme.store.fairness.Flow;
import io.leme.store.fairness.Requester;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The leader's half of group commit: joins the envelopes of all members into log entries, as its
/// [WriteScheduler] decides. The cost of an entry, a sync and a round of messages on every member,
/// is shared by all of its callers.
///
/// Holds no more envelopes than the members have in flight. Threads: any. The lock is not held
/// while an entry is appended.
public final class LeaderGroupCommit {
    /// Large envelopes take turns for this long after a small one.
    static final Duration AFTER_SMALL_ENVELOPE = Duration.ofSeconds(1);

    private static final Flow LARGE_ENVELOPES = new Flow("(large envelopes)", 0);

    private final Log log;
    private final Ticker ticker;
    private final boolean smallFirst;
    private final WriteScheduler<Pending> scheduler;
    private volatile long turnsUntilNanos;

    /// @param append appends one entry
    /// @param maxEntryBytes envelopes are joined up to this size
    /// @param roundTripNanos the time that an entry spends in the network
    public record Log(
            Function<ByteBuffer, CompletableFuture<Outcome>> append,
            int maxEntryBytes,
            LongSupplier roundTripNanos) {}

    private static final class Pending extends Write<Outcome> {
        final ByteBuffer envelope;

        Pending(ByteBuffer envelope, Requester requester, long nowNanos) {
            super(
                    envelope.remaining(),
                    EnvelopeCodec.firstCommandCount(envelope),
                    requester,
                    WriteLane.LARGE,
                    nowNanos);
            this.envelope = envelope;
        }
    }

    public LeaderGroupCommit(
            Log log, Set<SchedulingRule> rules, Ticker ticker, DelayedExecutor timer) {
        this.log = log;
        this.ticker = ticker;
        this.smallFirst = rules.contains(SchedulingRule.SMALL_FIRST);
        this.turnsUntilNanos = ticker.nanos();
        // The leader is where the writes that members forward at once are joined.
        Set<SchedulingRule> own = EnumSet.noneOf(SchedulingRule.class);
        own.addAll(rules);
        own.remove(SchedulingRule.FORWARD_AT_ONCE);
        this.scheduler =
                new WriteScheduler<>(
                        new WriteScheduler.Environment(own, ticker, log.roundTripNanos(), timer),
                        Integer.MAX_VALUE,
                        Integer.MAX_VALUE,
                        log.maxEntryBytes(),
                        this::appendDue);
    }

    /// The outcome of the entry that contains `envelope`.
    public CompletableFuture<Outcome> append(ByteBuffer envelope) {
        long nowNanos = ticker.nanos();
        if (smallFirst && envelope.remaining() <= WriteScheduler.SMALL_BYTES) {
            turnsUntilNanos = nowNanos + AFTER_SMALL_ENVELOPE.toNanos();
        }
        boolean takesTurns =
                envelope.remaining() >= WriteScheduler.LARGE_BYTES
                        && turnsUntilNanos - nowNanos > 0;
        Requester requester = takesTurns ? () -> LARGE_ENVELOPES : Requester.MEMBER;
        var pending = new Pending(envelope, requester, nowNanos);
        synchronized (scheduler) {
            // The queue has no limit of its own, so it refuses nothing.
            var _ = scheduler.offer(pending, Long.MAX_VALUE / 2);
        }
        appendDue();
        return pending;
    }

    /// As [WriteScheduler#synced].
    public void synced(long nanos) {
        scheduler.synced(nanos);
    }

    private void appendDue() {
        for (Batch<Pending> next = nextBatch(); next != null; next = nextBatch()) {
            Batch<Pending> batch = next;
            var _ =
                    log.append()
                            .apply(join(batch))
                            .exceptionally(failure -> new Outcome.Unknown(failure.toString()))
                            .thenAccept(outcome -> completed(batch, outcome));
        }
    }

    private @Nullable Batch<Pending> nextBatch() {
        synchronized (scheduler) {
            List<Pending> due = scheduler.poll();
            return due.isEmpty() ? null : scheduler.begin(due, ticker.nanos());
        }
    }

    private void completed(Batch<Pending> batch, Outcome outcome) {
        synchronized (scheduler) {
            scheduler.completed(batch);
            batch.writes().forEach(scheduler::release);
        }
        appendDue();
        batch.writes().forEach(pending -> pending.complete(outcome));
    }

    private static ByteBuffer join(Batch<Pending> batch) {
        if (batch.writes().size() == 1) {
            return batch.writes().getFirst().envelope;
        }
        ByteBuffer entry = ByteBuffer.allocate(Math.toIntExact(batch.bytes()));
        batch.writes().forEach(pending -> entry.put(pending.envelope));
        return entry.flip();
    }
}
