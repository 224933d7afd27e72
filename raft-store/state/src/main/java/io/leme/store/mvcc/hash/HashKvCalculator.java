package io.leme.store.mvcc.hash;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Reader;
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
        var checksum = new CRC32C();
        checksum.update(Bytes.utf8("key").unsafeArray());
        scan.hashed(
                revision,
                row -> {
                    checksum.update(row.key().unsafeArray());
                    checksum.update(row.value().get().unsafeArray());
                });
        return (int) checksum.getValue();
    }
}
