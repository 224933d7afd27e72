package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import org.jspecify.annotations.Nullable;

/// The keys with `from <= key < until`. There is no upper bound when `until` is null.
record RowRange(Bytes from, @Nullable Bytes until) {
    private static final RowRange EMPTY = new RowRange(Bytes.EMPTY, Bytes.EMPTY);

    static RowRange of(Bytes key) {
        return new RowRange(key, key.successor());
    }

    boolean isEmpty() {
        return !endsAbove(from);
    }

    boolean endsAbove(Bytes key) {
        return until == null || until.compareTo(key) > 0;
    }

    /// The part of this range that is below `other`.
    RowRange below(RowRange other) {
        return endsAbove(other.from) ? new RowRange(from, other.from) : this;
    }

    /// The part of this range that is above `other`.
    RowRange above(RowRange other) {
        if (other.until == null) {
            return EMPTY;
        }
        return other.endsAbove(from) ? new RowRange(other.until, until) : this;
    }

    RowRange intersection(RowRange other) {
        return new RowRange(
                beginsBelow(other) ? other.from : from, endsBelow(other) ? until : other.until);
    }

    /// The smallest range that contains both.
    RowRange span(RowRange other) {
        return new RowRange(
                beginsBelow(other) ? from : other.from, endsBelow(other) ? other.until : until);
    }

    private boolean beginsBelow(RowRange other) {
        return from.compareTo(other.from) < 0;
    }

    private boolean endsBelow(RowRange other) {
        return until != null && other.endsAbove(until);
    }
}
