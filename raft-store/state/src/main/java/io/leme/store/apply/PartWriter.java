package io.leme.store.apply;

import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.cache.LatestVersionCache;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.txn.KeySpaceWriter;
import io.leme.store.mvcc.txn.LargeDeletion;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.SplitBatch;
import io.leme.store.storage.StateFormat;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;

/// Writes the parts of an entry that is too large for one batch, and hides them from readers and
/// checkpoints until the entry ends.
///
/// Threads: [#checkpoint] may be called by any, the others by the apply thread.
final class PartWriter {
    private final ReentrantLock checkpointLock = new ReentrantLock();
    private final LatestVersionCache latest;
    private final FlushBackpressure backpressure;
    private final Runnable withhold;

    /// @param withhold keeps the tables from being published until the entry is written
    PartWriter(LatestVersionCache latest, FlushBackpressure backpressure, Runnable withhold) {
        this.latest = latest;
        this.backpressure = backpressure;
        this.withhold = withhold;
    }

    SplitBatch newBatch(Backend backend) {
        return new SplitBatch(
                backend,
                () -> {
                    hide();
                    backpressure.applied(LargeDeletion.PART_BYTES, backend);
                });
    }

    private void hide() {
        if (!checkpointLock.isHeldByCurrentThread()) {
            checkpointLock.lock();
        }
        withhold.run();
    }

    /// Allows checkpoints again. Has to be called after each entry, and after a start has finished
    /// a [LargeDeletion].
    void endEntry() {
        if (checkpointLock.isHeldByCurrentThread()) {
            checkpointLock.unlock();
        }
    }

    void checkpoint(Backend backend, Path target) {
        checkpointLock.lock();
        try {
            backend.checkpoint(target);
        } finally {
            checkpointLock.unlock();
        }
    }

    /// Writes the batch of an entry that has begun a [LargeDeletion].
    void begin(Backend backend, StatePosition begun, Batch batch) {
        hide();
        begun.writeTo(batch);
        backend.write(batch);
    }

    /// Writes the remaining parts, each in a batch of its own.
    void finish(Backend backend, KeyCounter counter, LargeDeletion deletion) {
        StatePosition position = StatePosition.read(backend);
        long format = StateFormat.of(backend);
        while (!deletion.isDone()) {
            SplitBatch parts = newBatch(backend);
            var rows = new IndexedBatch(StateFormat.known(backend, format), parts);
            var keys = new KeySpaceWriter(rows, latest, counter, new LeaseTable(rows), position);
            keys.writePart(deletion);
            counter.writeCounts(rows);
            rows.seal();
            position = keys.position(position.appliedIndex(), position.appliedTerm());
            Batch batch = parts.lastPart();
            position.writeTo(batch);
            backend.write(batch);
            backpressure.applied(LargeDeletion.PART_BYTES, backend);
        }
    }
}
