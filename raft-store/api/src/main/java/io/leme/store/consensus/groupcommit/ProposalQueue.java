package io.leme.store.consensus.groupcommit;

import io.leme.store.base.BytePool;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands that wait for a log entry, oldest first. Guarded by the lock of [GroupCommit].
final class ProposalQueue {
    private final GroupCommitLimits limits;
    private final ArrayDeque<Proposal> proposals = new ArrayDeque<>();
    private long bytes;

    ProposalQueue(GroupCommitLimits limits) {
        this.limits = limits;
    }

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
        if (proposals.size() >= limits.maxQueuedCommands()
                || bytes + proposal.bytes() > limits.maxQueuedBytes() - spared) {
            return false;
        }
        proposals.add(proposal);
        bytes += proposal.bytes();
        return true;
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
        proposals.clear();
        bytes = 0;
        return all;
    }
}
