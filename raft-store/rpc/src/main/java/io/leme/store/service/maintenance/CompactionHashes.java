package io.leme.store.service.maintenance;

import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.service.BoundedExecutor;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// Keeps the hashes that the keys had at the revisions of the last compactions, just before each of
/// them. etcd answers HashKV for these revisions so, and a compaction does not change the answer.
///
/// etcd's compaction reads all keys anyway. Ours does not, so a large state is hashed only on a
/// member that has been asked for a hash before.
///
/// Threads: any.
public final class CompactionHashes {
    static final int KEPT = 10;
    static final long SMALL_STATE_BYTES = 16 << 20;

    private final ReadViewSource views;
    private final LongSupplier stateBytes;
    private final BoundedExecutor reads;
    private final NavigableMap<Long, CompletableFuture<Recorded>> byRevision = new TreeMap<>();
    private volatile boolean asked;

    /// @param compactRevision that of the compaction before
    record Recorded(int hash, long compactRevision) {}

    public CompactionHashes(ReadViewSource views, LongSupplier stateBytes, BoundedExecutor reads) {
        this.views = views;
        this.stateBytes = stateBytes;
        this.reads = reads;
    }

    /// Has to be called while the published state is still that before the compaction.
    public synchronized void compacting(long revision) {
        boolean behind = byRevision.size() == KEPT && !byRevision.firstEntry().getValue().isDone();
        if (behind || (!asked && stateBytes.getAsLong() > SMALL_STATE_BYTES)) {
            return;
        }

        ReadView before = views.open();
        byRevision.put(
                revision,
                reads.submit(() -> new Recorded(before.hashKv(revision), before.compactRevision()))
                        .whenComplete((_, _) -> before.close()));
        if (byRevision.size() > KEPT) {
            var _ = byRevision.pollFirstEntry();
        }
    }

    /// From now on hashes a state of any size.
    public void recordAll() {
        asked = true;
    }

    /// Empty if there is no hash for the revision, or it could not be computed.
    synchronized CompletableFuture<Optional<Recorded>> at(long revision) {
        asked = true;
        CompletableFuture<Recorded> hash = byRevision.get(revision);
        return hash == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : hash.handle((recorded, _) -> Optional.ofNullable(recorded));
    }

    /// Completes when no hash holds compacted rows on disk any more.
    synchronized CompletableFuture<Void> finished() {
        return CompletableFuture.allOf(byRevision.values().toArray(CompletableFuture<?>[]::new))
                .exceptionally(_ -> null);
    }
}
