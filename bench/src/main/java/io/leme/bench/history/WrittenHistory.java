package io.leme.bench.history;

import java.util.List;

/// Describes a generated history. It is stored with the data, so that later runs can reuse it.
///
/// @param firstRevision the first at which all pods exist
/// @param historyBytes as `--history-retention` counts them
/// @param lastingPods some pods that exist from the first revision to the last
record WrittenHistory(
        Size plan,
        long firstRevision,
        long lastRevision,
        long historyBytes,
        long writingSeconds,
        List<Pod> lastingPods) {
    /// @param pods how many exist at a time
    /// @param changes revisions after the creation of the first pods
    /// @param turnoverPercent the changes that delete a pod; as many create its successor
    record Size(int pods, long changes, int turnoverPercent) {}

    /// A pod by its name.
    record Pod(String namespace, String name) {}
}
