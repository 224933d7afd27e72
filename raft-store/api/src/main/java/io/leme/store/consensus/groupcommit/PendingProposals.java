package io.leme.store.consensus.groupcommit;

import io.leme.store.base.BytePool;
import io.leme.store.base.Ticker;
import io.leme.store.command.Result;
import io.leme.store.consensus.groupcommit.WriteScheduler.Batch;
import io.leme.store.error.StoreError;
import io.leme.store.fairness.Requester;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The commands without results: those that wait in the [WriteScheduler], and those in entries, by
/// sequence number. An entry holds a *slot* in the scheduler until its outcome is known or no
/// longer awaited.
///
/// Guarded by the lock of [GroupCommit].
final class PendingProposals {
    private final Map<Long, InFlightEntry> entries = new HashMap<>();
    private final List<Proposal> abandoned = new ArrayList<>();
    private final WriteScheduler<Proposal> scheduler;
    private final GroupCommitLimits limits;
    private long nextSequence;

    PendingProposals(
            long firstSequence, WriteScheduler<Proposal> scheduler, GroupCommitLimits limits) {
        this.nextSequence = firstSequence;
        this.scheduler = scheduler;
        this.limits = limits;
    }

    /// Large commands leave an eighth of the bytes to small ones.
    ///
    /// @return false when the queue is full
    boolean offer(Proposal proposal) {
        long spared = proposal.bytes > BytePool.SMALL_BYTES ? limits.maxQueuedBytes() / 8 : 0;
        long freeBytes =
                limits.maxQueuedBytes() - spared - scheduler.queuedBytes() - proposal.bytes;
        return scheduler.readyCount() < limits.maxQueuedCommands()
                && freeBytes >= 0
                && scheduler.offer(proposal, freeBytes);
    }

    /// Requeues the client commands that apply has refused because earlier commands had used up the
    /// memory of the entry. That is safe, because a refused command has no effect.
    ///
    /// @return their indexes
    BitSet repeatRefused(List<Proposal> applied, List<Result> results) {
        var repeated = new BitSet();
        for (int i = 0; i < results.size(); i++) {
            Proposal proposal = applied.get(i);
            if (results.get(i) instanceof Result.Rejected refusal
                    && refusal.error() == StoreError.TOO_MANY_REQUESTS
                    && !proposal.requester.equals(Requester.MEMBER)
                    && !proposal.isDone()) {
                repeated.set(i, offer(proposal));
            }
        }
        return repeated;
    }

    /// All entries, also those without a slot. A view that allows removal.
    Collection<InFlightEntry> entries() {
        return entries.values();
    }

    /// Begins the next entry, or returns null if none is due.
    @Nullable InFlightEntry beginNext(Ticker ticker) {
        for (List<Proposal> due = scheduler.poll(); !due.isEmpty(); due = scheduler.poll()) {
            List<Proposal> awaited = withoutAbandoned(due);
            if (!awaited.isEmpty()) {
                return begin(awaited, ticker.nanos());
            }
        }
        return null;
    }

    /// Returns those of the removed commands that may leave. The others are released and kept for
    /// [#takeAbandoned].
    List<Proposal> withoutAbandoned(List<Proposal> leaving) {
        List<Proposal> awaited = new ArrayList<>(leaving.size());
        for (Proposal proposal : leaving) {
            if (proposal.isAbandoned()) {
                scheduler.release(proposal);
                abandoned.add(proposal);
            } else {
                awaited.add(proposal);
            }
        }
        return awaited;
    }

    List<Proposal> takeAbandoned() {
        List<Proposal> taken = List.copyOf(abandoned);
        abandoned.clear();
        return taken;
    }

    InFlightEntry begin(List<Proposal> proposals, long leftNanos) {
        var entry = new InFlightEntry(nextSequence++, scheduler.begin(proposals, leftNanos));
        proposals.forEach(proposal -> proposal.setEntry(entry));
        entries.put(entry.sequence, entry);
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

    /// Removes an entry that is sent again, whose commands keep their part of the budget.
    ///
    /// @return false if it was removed before
    boolean withdraw(InFlightEntry entry) {
        releaseSlot(entry);
        return entries.remove(entry.sequence) != null;
    }

    /// Releases its slot and its part of the budget, if it still holds them.
    void release(InFlightEntry entry) {
        releaseSlot(entry);
        entry.proposals.forEach(scheduler::release);
    }

    /// Does nothing if the entry holds none.
    void releaseSlot(InFlightEntry entry) {
        Batch<Proposal> slot = entry.slot;
        if (slot != null) {
            entry.slot = null;
            scheduler.completed(slot);
        }
    }

    int size() {
        return scheduler.readyCount()
                + scheduler.heldCount()
                + entries.values().stream().mapToInt(entry -> entry.proposals.size()).sum();
    }

    List<Proposal> removeAll() {
        List<Proposal> all = new ArrayList<>(takeAbandoned());
        all.addAll(scheduler.removeHeld(_ -> true));
        all.addAll(scheduler.removeReady(_ -> true));
        entries.values().forEach(entry -> all.addAll(entry.proposals));
        entries.clear();
        return all;
    }
}
