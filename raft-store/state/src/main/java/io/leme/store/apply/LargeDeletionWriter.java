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

/// Writes the parts of a [LargeDeletion], each in a batch of its own. The caller publishes no state
/// meanwhile.
record LargeDeletionWriter(
        Backend backend,
        LatestVersionCache latest,
        KeyCounter counter,
        FlushBackpressure backpressure) {
    void finish(LargeDeletion deletion) {
        StatePosition position = StatePosition.read(backend);
        while (!deletion.isDone()) {
            Batch batch = backend.newBatch();
            var rows = new IndexedBatch(backend, batch);
            var keys = new KeySpaceWriter(rows, latest, counter, new LeaseTable(rows), position);
            keys.writePart(deletion);
            counter.writeCounts(rows);
            rows.seal();
            position = keys.position(position.appliedIndex(), position.appliedTerm());
            position.writeTo(batch);
            backend.write(batch);
            backpressure.applied(LargeDeletion.PART_BYTES, backend);
        }
    }
}
