package io.leme.store.offline.etcd;

import io.leme.store.base.Ticker;
import io.leme.store.command.KeyVersion;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.txn.KeyImporter;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.IndexedBatch;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the bucket `key`, which holds all versions of all keys in the order of their revisions,
/// in batches of bounded size.
final class KeyBucketImporter {
    private static final Logger LOG = LoggerFactory.getLogger(KeyBucketImporter.class);
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int MAX_BATCH_ROWS = 1_000;
    private static final int MAX_BATCH_BYTES = 4 << 20;

    private final Ticker ticker;
    private final Backend state;
    private final long compacted;
    private final int maxFormat;
    private Batch batch;
    private IndexedBatch rows;
    private KeyImporter target;
    private int batchRows;
    private long batchBytes;
    private long totalBytes;
    private long reportedNanos;
    private long revision = StatePosition.FRESH.revision();

    KeyBucketImporter(Backend state, long compacted, int maxFormat, Ticker ticker) {
        this.maxFormat = maxFormat;
        this.ticker = ticker;
        reportedNanos = ticker.nanos();
        this.state = state;
        this.compacted = compacted;
        this.batch = state.newBatch();
        this.rows = new IndexedBatch(state, batch);
        this.target = new KeyImporter(rows, compacted, maxFormat);
    }

    /// @return the last revision, or 1 if there is none
    long copy(EtcdContent content) throws IOException {
        long last = content.forEachVersion(this::copy).revision();
        write();
        return last;
    }

    private void copy(KeyVersion version) {
        target.add(version);
        revision = version.revision();
        int bytes = version.kv().key().length() + version.kv().value().length();
        batchRows++;
        batchBytes += bytes;
        totalBytes += bytes;
        if (batchRows == MAX_BATCH_ROWS || batchBytes >= MAX_BATCH_BYTES) {
            write();
        }
    }

    private void write() {
        rows.seal();
        state.write(batch);
        batch = state.newBatch();
        rows = new IndexedBatch(state, batch);
        target = new KeyImporter(rows, compacted, maxFormat);
        batchRows = 0;
        batchBytes = 0;
        if (ticker.nanos() - reportedNanos > PROGRESS_NANOS) {
            reportedNanos = ticker.nanos();
            LOG.info("read {} MiB of keys, up to revision {}", totalBytes >> 20, revision);
        }
    }
}
