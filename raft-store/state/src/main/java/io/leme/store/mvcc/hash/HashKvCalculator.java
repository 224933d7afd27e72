package io.leme.store.mvcc.hash;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Reader;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.zip.CRC32C;

/// Computes etcd's HashKV: a checksum over every version that is kept up to a revision. The result
/// equals bit by bit that of an etcd with the same history.
///
/// The checksum covers the text `key` and then the key and value of each [KeyBucketRow].
public final class HashKvCalculator {
    private final KeyBucketScan scan;

    public HashKvCalculator(Reader rows, StatePosition position) {
        this.scan = new KeyBucketScan(rows, position);
    }

    HashKvCalculator(Reader rows, StatePosition position, long maxSortBytes) {
        this.scan = new KeyBucketScan(rows, position, maxSortBytes);
    }

    /// @param revision at least the compact revision and at most the current one
    public int upTo(long revision) {
        return upTo(revision, 0);
    }

    /// The same for an etcd that was restored with a bump, which leaves an empty row for good.
    ///
    /// @param bumpRevision of that row; 0 for none
    public int upTo(long revision, long bumpRevision) {
        Queue<Bytes> emptyRows = new ArrayDeque<>();
        if (bumpRevision > 0) {
            emptyRows.add(KeyBucketRow.revision(bumpRevision));
        }
        var checksum = new CRC32C();
        checksum.update(Bytes.utf8("key").unsafeArray());
        scan.hashed(
                revision,
                row -> {
                    if (!emptyRows.isEmpty() && emptyRows.element().compareTo(row.key()) < 0) {
                        checksum.update(emptyRows.remove().unsafeArray());
                    }
                    checksum.update(row.key().unsafeArray());
                    checksum.update(row.value().get().unsafeArray());
                });
        emptyRows.forEach(key -> checksum.update(key.unsafeArray()));
        return (int) checksum.getValue();
    }
}
