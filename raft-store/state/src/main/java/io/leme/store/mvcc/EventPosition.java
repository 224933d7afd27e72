package io.leme.store.mvcc;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.EventRow;

/// The place of an event in the history.
///
/// @param sub counts the events of the revision, from 0
public record EventPosition(long revision, long sub) {
    static EventPosition of(Bytes rowKey) {
        return new EventPosition(EventRow.revisionOf(rowKey), EventRow.subOf(rowKey));
    }

    Bytes toRowKey() {
        return EventRow.key(revision, sub);
    }
}
