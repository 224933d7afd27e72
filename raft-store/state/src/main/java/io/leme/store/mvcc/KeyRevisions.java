package io.leme.store.mvcc;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.function.LongPredicate;

/// Finds the revisions that have changed one key, from its versions: each version was put by one
/// revision and superseded by another. A key that one transaction has both created and deleted has
/// no version, so that revision is not found.
final class KeyRevisions {
    private final Reader rows;
    private final Bytes key;
    private final LongPredicate visitor;

    /// The revisions that are still to be visited, both inclusive.
    private long low;

    private long high;

    /// @param low above the compact revision
    /// @param visitor gets each revision once, until it returns false
    KeyRevisions(Reader rows, Bytes key, long low, long high, LongPredicate visitor) {
        this.rows = rows;
        this.key = key;
        this.low = low;
        this.high = high;
        this.visitor = visitor;
    }

    void visitOldestFirst() {
        try (Cursor past = rows.cursor(Table.PAST, row(low), PastKey.firstOf(key.successor()))) {
            while (low <= high && past.next()) {
                ascend(PastRow.modOf(past.value()));
                ascend(PastKey.supersededAtOf(past.key()));
            }
        }
        Bytes live = rows.get(Table.LIVE, key);
        if (live != null) {
            ascend(StoredVersion.modOf(live.toBuffer()));
        }
    }

    void visitNewestFirst() {
        StoredVersion newest = new KeyReader(rows).at(key, high);
        try (Cursor past = rows.reverseCursor(Table.PAST, row(low), row(high + 1))) {
            if (newest != null) {
                descend(newest.mod());
            }
            while (low <= high && past.next()) {
                descend(PastKey.supersededAtOf(past.key()));
                descend(PastRow.modOf(past.value()));
            }
        }
    }

    private void ascend(long revision) {
        if (revision >= low) {
            low = revision <= high && visitor.test(revision) ? revision + 1 : high + 1;
        }
    }

    private void descend(long revision) {
        if (revision <= high) {
            high = revision >= low && visitor.test(revision) ? revision - 1 : low - 1;
        }
    }

    private Bytes row(long supersededAt) {
        return new PastKey(key, supersededAt).toRow();
    }
}
