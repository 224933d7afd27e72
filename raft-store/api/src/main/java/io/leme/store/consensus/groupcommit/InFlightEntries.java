package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The log entries without results, by sequence number, and when the next one may join them. An
/// entry holds a *slot* until its outcome is known or no longer awaited.
///
/// Guarded by the lock of [GroupCommit].
final class InFlightEntries {
    private final Map<Long, InFlightEntry> entries = new HashMap<>();
    private final ProposalQueue queue;
    private final EntryPacing pacing;
    private final WatchBackpressure watchers;
    private final LeaderBatching leaderBatching;
    private long nextSequence;
    private int commandsInSlots;

    InFlightEntries(
            long firstSequence,
            ProposalQueue queue,
            EntryPacing pacing,
            WatchBackpressure watchers,
            LeaderBatching leaderBatching) {
        this.leaderBatching = leaderBatching;
        this.nextSequence = firstSequence;
        this.queue = queue;
        this.pacing = pacing;
        this.watchers = watchers;
    }

    /// All entries, also those without a slot. A view that allows removal.
    Collection<InFlightEntry> entries() {
        return entries.values();
    }

    /// Begins the next entry, or returns null if none is due.
    @Nullable InFlightEntry beginNext(Ticker ticker) {
        for (List<Proposal> due = removeDue(); !due.isEmpty(); due = removeDue()) {
            List<Proposal> awaited = queue.withoutAbandoned(due);
            if (!awaited.isEmpty()) {
                return begin(awaited, ticker.nanos());
            }
        }
        return null;
    }

    private List<Proposal> removeDue() {
        queue.admitDue();
        if (!queue.isEmpty()) {
            boolean singly =
                    leaderBatching.appliesTo(commandsInSlots + queue.size())
                            && queue.bytes() <= queue.size() * BatchDelay.SMALL_ENVELOPE_BYTES;
            if (isNextDue(singly)) {
                return singly ? List.of(queue.remove()) : queue.removeBatch();
            }
        }
        Proposal large = queue.pollAlone();
        return large == null ? List.of() : List.of(large);
    }

    private boolean isNextDue(boolean singly) {
        if (singly) {
            return !watchers.awaitsReads();
        }
        return pacing.mayLeave(queue.size(), queue.bytes())
                && (pacing.isLarge(queue.bytes()) || !watchers.shouldWait());
    }

    InFlightEntry begin(List<Proposal> batch, long leftNanos) {
        InFlightEntry entry = new InFlightEntry(nextSequence++, batch, leftNanos);
        batch.forEach(proposal -> proposal.setEntry(entry));
        entries.put(entry.sequence, entry);
        // The budget of its lane paces a command that leaves alone.
        entry.holdsSlot = !batch.getFirst().leavesAlone();
        if (entry.holdsSlot) {
            commandsInSlots += batch.size();
            pacing.left(entry.bytes);
            watchers.batchSent();
        }
        return entry;
    }

    @Nullable InFlightEntry get(long sequence) {
        return entries.get(sequence);
    }

    /// Removes an entry, and releases it.
    @Nullable InFlightEntry remove(long sequence) {
        InFlightEntry entry = entries.remove(sequence);
        if (entry != null) {
            release(entry);
        }
        return entry;
    }

    /// Removes an entry that is sent again, whose commands keep their part of the [WriteBudget].
    ///
    /// @return false if it was removed before
    boolean withdraw(InFlightEntry entry) {
        releaseSlot(entry);
        return entries.remove(entry.sequence) != null;
    }

    /// Releases its slot and its part of the [WriteBudget], if it still holds them.
    void release(InFlightEntry entry) {
        releaseSlot(entry);
        entry.proposals.forEach(queue::release);
    }

    /// Does nothing if the entry holds none.
    void releaseSlot(InFlightEntry entry) {
        if (entry.holdsSlot) {
            entry.holdsSlot = false;
            commandsInSlots -= entry.proposals.size();
            pacing.completed(entry.bytes, entry.leftNanos, entry.proposals.size(), queue.size());
        }
    }

    void clear() {
        entries.clear();
    }

    /// As [EntryPacing#clientBatched].
    void clientBatched() {
        pacing.clientBatched();
    }

    /// As [EntryPacing#noteLargeWrite].
    void noteLargeWrite() {
        pacing.noteLargeWrite();
    }

    /// As [EntryPacing#preferFewEntries].
    void preferFewEntries() {
        pacing.preferFewEntries();
    }
}
