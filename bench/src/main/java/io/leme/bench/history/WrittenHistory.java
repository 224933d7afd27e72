package io.leme.bench.history;

import java.util.List;

/// Describes a generated history. It is stored with the data, so that later runs can reuse it.
///
/// @param firstRevision the first at which all pods exist
/// @param historyBytes as `--history-retention` counts them
/// @param lastingPods some pods that exist from the first revision to the last
public record WrittenHistory(
        HistoryPlan plan,
        long firstRevision,
        long lastRevision,
        long historyBytes,
        long writingSeconds,
        List<Pod> lastingPods) {
    /// A pod by its name.
    public record Pod(String namespace, String name) {}
}
