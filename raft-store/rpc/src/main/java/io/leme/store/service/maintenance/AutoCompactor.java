package io.leme.store.service.maintenance;

import io.leme.store.command.Compact;
import io.leme.store.config.AutoCompaction;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Proposer;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compacts the history periodically, as etcd does. In `periodic` mode it records the revision ten
/// times in each period, and compacts at the one that is as old as the retention. In `revision`
/// mode it runs every five minutes. Only the leader compacts, but all members record revisions, so
/// that a new leader can continue. A failed compaction is retried in the next run.
///
/// [#run] has to be called by one thread, every [#interval].
public final class AutoCompactor {
    private static final Logger LOG = LoggerFactory.getLogger(AutoCompactor.class);
    private static final Duration LONGEST_PERIOD = Duration.ofHours(1);
    private static final int NOTES_PER_PERIOD = 10;
    private static final Duration BY_REVISION_INTERVAL = Duration.ofMinutes(5);

    private final AutoCompaction mode;
    private final LongSupplier revision;
    private final LeaderView leadership;
    private final Proposer proposer;
    private final ArrayDeque<Long> notes = new ArrayDeque<>();
    private int notesSinceCompaction;
    private volatile long compacted;
    private volatile boolean failed;

    public AutoCompactor(
            AutoCompaction mode, LongSupplier revision, LeaderView leadership, Proposer proposer) {
        this.mode = mode;
        this.revision = revision;
        this.leadership = leadership;
        this.proposer = proposer;
    }

    /// Time between two runs.
    public Duration interval() {
        return switch (mode) {
            case AutoCompaction.Off off -> LONGEST_PERIOD;
            case AutoCompaction.Periodic periodic ->
                    period(periodic.retention()).dividedBy(NOTES_PER_PERIOD);
            case AutoCompaction.ByRevision byRevision -> BY_REVISION_INTERVAL;
        };
    }

    public void run() {
        long current = revision.getAsLong();
        if (current < (notes.isEmpty() ? compacted : notes.getLast())) {
            // A standby has taken a snapshot of a source that was restored.
            notes.clear();
            compacted = 0;
        }
        switch (mode) {
            case AutoCompaction.Off off -> {
                // Automatic compaction is disabled.
            }
            case AutoCompaction.Periodic periodic -> note(periodic.retention());
            case AutoCompaction.ByRevision byRevision ->
                    compact(revision.getAsLong() - byRevision.retention());
        }
    }

    private void note(Duration retention) {
        long kept = Math.max(1, retention.dividedBy(interval()));
        notes.addLast(revision.getAsLong());
        notesSinceCompaction++;
        if (notes.size() <= kept) {
            return;
        }
        long oldest = notes.removeFirst();
        if (notesSinceCompaction >= NOTES_PER_PERIOD || failed) {
            notesSinceCompaction = 0;
            compact(oldest);
        }
    }

    private void compact(long target) {
        if (target <= compacted || target < 1 || !leadership.isLeader()) {
            return;
        }
        failed = false;
        var _ =
                proposer.propose(new Compact(target))
                        .whenComplete((done, failure) -> ended(target, failure));
    }

    /// Another compaction at or above this revision also counts as success.
    private void ended(long target, @Nullable Throwable failure) {
        boolean before =
                failure instanceof StoreErrorException refused
                        && refused.error() == StoreError.COMPACTED;
        if (failure == null || before) {
            compacted = target;
            LOG.info("completed automatic compaction at revision {}", target);
        } else {
            failed = true;
            LOG.info("automatic compaction failed at revision {}: {}", target, failure.toString());
        }
    }

    private static Duration period(Duration retention) {
        return retention.compareTo(LONGEST_PERIOD) < 0 ? retention : LONGEST_PERIOD;
    }
}
