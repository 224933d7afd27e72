package io.leme.store.mvcc.revision;

import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;

/// The range of revisions that can be read. The checks throw the same errors as etcd.
///
/// @param current the latest revision
/// @param compacted the revision of the last compaction, -1 before the first
public record RevisionWindow(long current, long compacted) {

    public boolean contains(long revision) {
        return revision >= compacted && revision <= current;
    }

    /// Checks the revision of a range request. 0 and below mean the latest revision (etcd:
    /// rangeKeys).
    public void requireReadable(long revision) {
        if (revision > current) {
            throw new StoreErrorException(StoreError.FUTURE_REVISION);
        }
        if (revision > 0 && revision < compacted) {
            throw new StoreErrorException(StoreError.COMPACTED);
        }
    }

    /// Checks the revision of a range inside a transaction. Only 0 means the latest revision, so a
    /// negative one is below the compact revision (etcd: checkRange).
    public void requireReadableInTxn(long revision) {
        if (revision > current) {
            throw new StoreErrorException(StoreError.FUTURE_REVISION);
        }
        if (revision != 0 && revision < compacted) {
            throw new StoreErrorException(StoreError.COMPACTED);
        }
    }

    /// Checks the revision of a compaction. 0 is accepted once, on a store that was never
    /// compacted.
    public void requireCompactable(long revision) {
        if (revision <= compacted) {
            throw new StoreErrorException(StoreError.COMPACTED);
        }
        if (revision > current) {
            throw new StoreErrorException(StoreError.FUTURE_REVISION);
        }
    }
}
