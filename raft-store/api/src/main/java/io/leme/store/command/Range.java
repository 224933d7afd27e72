package io.leme.store.command;

import io.leme.store.base.KeyInterval;

/// Reads keys, with all options of etcd's RangeRequest except `serializable`, which is handled
/// before.
///
/// @param limit maximum number of keys; 0 or less for no limit
/// @param revision the revision to read at; 0 or less for the latest one
public record Range(
        KeyInterval range,
        long limit,
        long revision,
        SortOrder order,
        SortTarget target,
        boolean keysOnly,
        boolean countOnly,
        RevisionBounds bounds)
        implements TxnOperation {

    public enum SortOrder {
        NONE,
        ASCEND,
        DESCEND
    }

    public enum SortTarget {
        KEY,
        VERSION,
        CREATE,
        MOD,
        VALUE
    }

    /// Inclusive bounds on the revisions of the returned keys; 0 disables a bound.
    public record RevisionBounds(long minMod, long maxMod, long minCreate, long maxCreate) {
        public static final RevisionBounds NONE = new RevisionBounds(0, 0, 0, 0);

        /// Whether a key with these revisions is within the bounds.
        public boolean include(long createRevision, long modRevision) {
            return (maxMod == 0 || modRevision <= maxMod)
                    && (minMod == 0 || modRevision >= minMod)
                    && (maxCreate == 0 || createRevision <= maxCreate)
                    && (minCreate == 0 || createRevision >= minCreate);
        }
    }

    public Range atRevision(long other) {
        return new Range(range, limit, other, order, target, keysOnly, countOnly, bounds);
    }

    /// Reads all keys of `range` at the latest revision, in key order.
    public static Range of(KeyInterval range) {
        return new Range(
                range, 0, 0, SortOrder.NONE, SortTarget.KEY, false, false, RevisionBounds.NONE);
    }
}
