package io.leme.store.consensus.groupcommit;

import io.leme.store.base.StoreBudget;
import java.time.Duration;

/// Limits of [GroupCommit].
///
/// @param maxQueuedCommands commands that may wait for an entry; more are refused with
///   TOO_MANY_REQUESTS, as for `maxQueuedBytes`
/// @param timeout time after which a command without a result fails
public record GroupCommitLimits(
        int maxBatchCommands,
        int maxBatchBytes,
        int maxQueuedCommands,
        long maxQueuedBytes,
        int maxRequestBytes,
        Duration timeout) {
    /// With etcd's request timeout: 5 s plus two election timeouts.
    public static GroupCommitLimits standard(int maxRequestBytes, Duration electionTimeout) {
        return new GroupCommitLimits(
                1024,
                1 << 20,
                50_000,
                Math.max(StoreBudget.ofHeap().requestBytes(), 2L * maxRequestBytes),
                maxRequestBytes,
                Duration.ofSeconds(5).plus(electionTimeout.multipliedBy(2)));
    }
}
