package io.leme.store.ratis.append;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.groupcommit.BatchDelay;
import io.leme.store.consensus.groupcommit.EntryPacing;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// The leader's half of group commit: puts the envelopes of all members into few, large log
/// entries. The cost of an entry, a sync and a round of messages on every member, is shared by all
/// of its callers.
///
/// [EntryPacing] decides when the next entry leaves.
///
/// Holds the envelopes that have not left: no more than the members' limits of envelopes in flight
/// allow. Threads: any. The lock is not held while an entry is appended.
public final class EnvelopeBatcher {
    /// So many bytes are worth an entry of their own.
    public static final int LARGE_BYTES = 72 << 10;

    private static final int REPEATEDLY = 3;

    private final IntSupplier members;
    private final Function<ByteBuffer, CompletableFuture<Outcome>> log;
    private final int maxEntryBytes;
    private final Ticker ticker;
    private final EntryPacing pacing;
    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<Pending> queue = new ArrayDeque<>();
    private long queuedBytes;

    /// So many entries in a row have completed while envelopes waited.
    private int entriesWithWaiting;

    private static final class Pending {
        final ByteBuffer envelope;
        final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

        Pending(ByteBuffer envelope) {
            this.envelope = envelope;
        }
    }

    /// The envelopes of one entry.
    private record Batch(List<Pending> envelopes, int bytes, long leftNanos) {}

    /// @param members number of members
    /// @param log appends one entry
    /// @param maxEntryBytes size of the largest entry; an envelope of this size has one of its own
    /// @param pacing makes the pacing, given what it runs when a wait is over
    public EnvelopeBatcher(
            IntSupplier members,
            Function<ByteBuffer, CompletableFuture<Outcome>> log,
            int maxEntryBytes,
            Ticker ticker,
            Function<Runnable, EntryPacing> pacing) {
        this.members = members;
        this.log = log;
        this.maxEntryBytes = maxEntryBytes;
        this.ticker = ticker;
        this.pacing = pacing.apply(this::appendDue);
    }

    /// The outcome of the entry that contains `envelope`.
    CompletableFuture<Outcome> append(ByteBuffer envelope) {
        Pending pending = new Pending(envelope);
        lock.lock();
        try {
            queue.add(pending);
            queuedBytes += envelope.remaining();
        } finally {
            lock.unlock();
        }
        appendDue();
        return pending.outcome;
    }

    /// Delays the next log entry while processors are busy, so that it holds more writes.
    ///
    /// @return false in a cluster of one member, which has no forwarded writes to batch
    boolean preferFewEntries() {
        pacing.preferFewEntries();
        return members.getAsInt() > 1;
    }

    /// As [EntryPacing#noteLargeWrite].
    void noteLargeWrite() {
        pacing.noteLargeWrite();
    }

    /// Appends entries as long as some are due.
    private void appendDue() {
        Batch next = nextBatch();
        while (next != null) {
            append(next);
            next = nextBatch();
        }
    }

    /// The next entry; null when nothing waits or nothing may leave.
    private @Nullable Batch nextBatch() {
        lock.lock();
        try {
            if (queue.isEmpty() || !mayLeave()) {
                return null;
            }
            List<Pending> batch = new ArrayList<>();
            int bytes = 0;
            Pending head = queue.peek();
            while (head != null
                    && (batch.isEmpty() || bytes + head.envelope.remaining() <= maxEntryBytes)) {
                batch.add(queue.remove());
                bytes += head.envelope.remaining();
                head = queue.peek();
            }
            queuedBytes -= bytes;
            pacing.left(bytes);
            return new Batch(batch, bytes, ticker.nanos());
        } finally {
            lock.unlock();
        }
    }

    /// A single member has no envelopes of others to wait for, and has paced its own.
    private boolean mayLeave() {
        return members.getAsInt() == 1 || pacing.mayLeave(queue.size(), queuedBytes);
    }

    private void append(Batch batch) {
        var _ =
                log.apply(join(batch.envelopes))
                        .whenComplete((outcome, failure) -> {
                            completed(batch);
                            Outcome known =
                                    failure == null
                                            ? outcome
                                            : new Outcome.Unknown(failure.toString());
                            batch.envelopes.forEach(pending -> pending.outcome.complete(known));
                        });
    }

    private void completed(Batch batch) {
        lock.lock();
        try {
            int waiting = queue.size();
            int missing =
                    Math.clamp(expectedAfter(batch) - (long) waiting, 0, batch.envelopes.size());
            pacing.completed(batch.bytes, batch.leftNanos, missing, waiting);
        } finally {
            lock.unlock();
        }
        appendDue();
    }

    /// The most envelopes for which the next entry waits.
    ///
    /// Usually that is one of each member. More small ones than that show that members forward each
    /// command alone, so all are expected again. A follower may answer its callers before the entry
    /// completes here, so waiting envelopes count as further callers only if there repeatedly are
    /// some.
    private int expectedAfter(Batch batch) {
        int answered = batch.envelopes.size();
        int usual = members.getAsInt();
        entriesWithWaiting = queue.isEmpty() ? 0 : Math.min(entriesWithWaiting + 1, REPEATEDLY);
        if (answered <= usual || batch.bytes > answered * BatchDelay.SMALL_ENVELOPE_BYTES) {
            return usual;
        }
        return answered + (entriesWithWaiting == REPEATEDLY ? queue.size() : 0);
    }

    private static ByteBuffer join(List<Pending> batch) {
        if (batch.size() == 1) {
            return batch.getFirst().envelope;
        }
        int length = 0;
        for (Pending pending : batch) {
            length += pending.envelope.remaining();
        }
        ByteBuffer entry = ByteBuffer.allocate(length);
        batch.forEach(pending -> entry.put(pending.envelope));
        return entry.flip();
    }
}
