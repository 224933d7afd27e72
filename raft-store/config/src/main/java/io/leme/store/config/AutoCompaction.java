package io.leme.store.config;

import java.time.Duration;

/// Mode and retention of automatic compaction (etcd: `--auto-compaction-mode` and
/// `--auto-compaction-retention`).
public sealed interface AutoCompaction {
    record Off() implements AutoCompaction {}

    /// Removes revisions older than `retention`.
    record Periodic(Duration retention) implements AutoCompaction {
        public Periodic {
            if (!retention.isPositive()) {
                throw new IllegalArgumentException("the retention must be positive: " + retention);
            }
        }
    }

    /// Keeps the last `retention` revisions.
    record ByRevision(long retention) implements AutoCompaction {
        public ByRevision {
            if (retention < 1) {
                throw new IllegalArgumentException("the retention must be positive: " + retention);
            }
        }
    }
}
