package io.leme.client.maintenance;

import java.time.Duration;
import java.util.List;

/// How far a cluster is in following another one, its source.
///
/// @param sourceRevision the last one that the member has seen at the source; 0 for none
/// @param lag how long a revision takes to arrive; grows while the source is unreachable
/// @param problem why the cluster makes no progress; empty if it does
public record FollowProgress(
        Phase phase,
        List<String> sourceEndpoints,
        long sourceRevision,
        Duration lag,
        String problem) {
    /// Of a cluster that has never followed another one.
    public static final FollowProgress NONE =
            new FollowProgress(Phase.NONE, List.of(), 0, Duration.ZERO, "");

    private static final Duration MAX_LAG = Duration.ofSeconds(3);

    public FollowProgress {
        sourceEndpoints = List.copyOf(sourceEndpoints);
    }

    /// Whether serializable reads and the history may lack more than the last few seconds of the
    /// source.
    public boolean isBehind() {
        return phase != Phase.NONE
                && phase != Phase.PROMOTED
                && (!problem.isEmpty() || sourceRevision == 0 || lag.compareTo(MAX_LAG) > 0);
    }

    /// The steps from the first copy to the takeover.
    public enum Phase {
        NONE,
        /// It copies a snapshot, and serves no keys.
        IMPORTING,
        FOLLOWING,
        /// Writes wait, and the source may be fenced.
        PROMOTING,
        PROMOTED,
        /// A phase of a later release.
        UNRECOGNIZED
    }
}
