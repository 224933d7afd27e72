package io.leme.bench.history;

/// The history that is written.
///
/// @param pods how many exist at a time
/// @param changes revisions after the creation of the first pods
/// @param turnoverPercent the changes that delete a pod; as many create its successor
public record HistoryPlan(int pods, long changes, int turnoverPercent) {
    public HistoryPlan {
        if (pods < 2 || changes < 1 || turnoverPercent < 0 || turnoverPercent > 25) {
            throw new IllegalArgumentException(
                    "--pods must be at least 2, --changes at least 1, and --turnover from 0 to 25");
        }
    }
}
