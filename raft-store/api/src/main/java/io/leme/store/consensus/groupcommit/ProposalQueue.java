package io.leme.store.consensus.groupcommit;

import io.leme.store.base.BytePool;
import io.leme.store.base.Ticker;
import io.leme.store.command.Envelope;
import io.leme.store.command.Result;
import io.leme.store.error.StoreError;
import io.leme.store.fairness.Requester;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The commands that wait for a log entry. Those of clients may first be *held* by their
/// [LaneAdmission]. Admitted commands, and the member's own, leave in order.
///
/// Guarded by the lock of [GroupCommit].
final class ProposalQueue {
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final GroupCommitLimits limits;
    private final Ticker ticker;

    private final Map<WriteLane, LaneAdmission> lanes = new EnumMap<>(WriteLane.class);
    private final ArrayDeque<Proposal> proposals = new ArrayDeque<>();
    private final ArrayDeque<Proposal> leavingAlone = new ArrayDeque<>();
    private final List<Proposal> abandoned = new ArrayList<>();
    private long bytes;
    private long heldBytes;
    private long periodStartNanos;

    /// The most expensive lane with held commands, or [WriteLane#CONTROL] if none are held. This
    /// field is read without the lock.
    private volatile WriteLane holding = WriteLane.CONTROL;

    /// @param alarm leads to a call of [#admitDue]
    ProposalQueue(GroupCommitLimits limits, WriteBudget budget, Ticker ticker, RetryAlarm alarm) {
        this.limits = limits;

        this.ticker = ticker;
        this.periodStartNanos = ticker.nanos();
        for (WriteLane lane : WriteLane.values()) {
            lanes.put(
                    lane,
                    new LaneAdmission(
                            lane, budget, limits.maxQueuedCommands(), ticker, alarm, this::admit));
        }
    }

    int heldCount() {
        return lanes.values().stream().mapToInt(LaneAdmission::heldCount).sum();
    }

    /// The number of admitted commands, to which [#bytes] and [#isEmpty] refer too.
    int size() {
        return proposals.size();
    }

    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return proposals.isEmpty();
    }

    /// Large commands leave an eighth of the bytes to small ones.
    ///
    /// @return false when the queue is full
    boolean offer(Proposal proposal) {
        long spared = proposal.bytes() > BytePool.SMALL_BYTES ? limits.maxQueuedBytes() / 8 : 0;
        long freeBytes = limits.maxQueuedBytes() - spared - bytes - heldBytes - proposal.bytes();
        if (proposals.size() >= limits.maxQueuedCommands() || freeBytes < 0) {
            return false;
        }
        if (proposal.requester().equals(Requester.MEMBER)) {
            admit(proposal);
        } else if (!laneOf(proposal).offer(proposal, freeBytes)) {
            return false;
        }
        heldBytes += proposal.bytes();
        return true;
    }

    private void admit(Proposal proposal) {
        if (proposal.leavesAlone()) {
            leavingAlone.add(proposal);
        } else {
            proposals.add(proposal);
            bytes += proposal.bytes();
        }
        heldBytes -= proposal.bytes();
    }

    void admitDue() {
        WriteLane last = WriteLane.CONTROL;
        if (heldBytes > 0) {
            for (LaneAdmission admission : lanes.values()) {
                admission.admitDue();
                last = admission.heldCount() > 0 ? admission.lane() : last;
            }
        }
        holding = last;
    }

    /// Whether this member holds commands in a lane above [WriteLane#SMALL], and `envelope`, which
    /// may be from any member, has a command of a cheaper lane. The caller needs no lock.
    boolean hasLighterCommand(Envelope envelope) {
        WriteLane held = holding;
        return held.compareTo(WriteLane.SMALL) > 0
                && envelope.commands().stream()
                        .anyMatch(command -> WriteLane.of(command).compareTo(held) < 0);
    }

    void applied(InFlightEntry entry) {
        long flightNanos = entry.appliedNanos - entry.leftNanos;

        entry.proposals.forEach(proposal -> laneOf(proposal).applied(proposal, flightNanos));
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
                    && !proposal.requester().equals(Requester.MEMBER)
                    && !proposal.isDone()) {
                repeated.set(i, offer(proposal));
            }
        }
        return repeated;
    }

    /// Releases the budget of a command that is applied or no longer awaited.
    void release(Proposal proposal) {
        laneOf(proposal).release(proposal);
    }

    /// Returns those of the removed commands that may leave. The others are released and kept for
    /// [#takeAbandoned].
    List<Proposal> withoutAbandoned(List<Proposal> leaving) {
        List<Proposal> awaited = new ArrayList<>(leaving.size());
        for (Proposal proposal : leaving) {
            if (proposal.isAbandoned()) {
                release(proposal);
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

    /// Has to be called several times a second.
    void tick() {
        if (ticker.nanos() - periodStartNanos >= PERIOD.toNanos()) {
            periodStartNanos = ticker.nanos();
            lanes.values().forEach(LaneAdmission::endPeriod);
        }
    }

    /// Removes each flow's oldest held commands as long as they match.
    List<Proposal> removeHeld(Predicate<Proposal> matches) {
        List<Proposal> removed = new ArrayList<>();
        for (LaneAdmission lane : lanes.values()) {
            removed.addAll(lane.removeHeld(matches));
        }
        removed.forEach(proposal -> heldBytes -= proposal.bytes());
        return removed;
    }

    private LaneAdmission laneOf(Proposal proposal) {
        return Objects.requireNonNull(lanes.get(proposal.lane()));
    }

    /// Removes an admitted command that [Proposal#leavesAlone], if there is one.
    @Nullable Proposal pollAlone() {
        return leavingAlone.poll();
    }

    @Nullable Proposal peek() {
        return proposals.peek();
    }

    Proposal remove() {
        Proposal removed = proposals.remove();
        bytes -= removed.bytes();
        return removed;
    }

    /// Removes as many commands as fit into an entry, and at least one.
    List<Proposal> removeBatch() {
        List<Proposal> batch =
                new ArrayList<>(Math.min(proposals.size(), limits.maxBatchCommands()));
        int batchBytes = 0;
        Proposal head = proposals.peek();
        while (head != null
                && batch.size() < limits.maxBatchCommands()
                && (batch.isEmpty() || batchBytes + head.bytes() <= limits.maxBatchBytes())) {
            batch.add(remove());
            batchBytes += head.bytes();
            head = proposals.peek();
        }
        return batch;
    }

    List<Proposal> removeAll() {
        List<Proposal> all = new ArrayList<>(proposals);
        all.addAll(removeHeld(_ -> true));
        all.addAll(leavingAlone);
        all.addAll(takeAbandoned());
        leavingAlone.clear();
        proposals.clear();
        bytes = 0;
        return all;
    }
}
