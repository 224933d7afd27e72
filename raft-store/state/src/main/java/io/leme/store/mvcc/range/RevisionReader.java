package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.RevisionWindow;
import io.leme.store.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;

/// Reads the keys of one revision, and the events that separate it from other revisions.
///
/// @param window the revisions that `keys` can read
record RevisionReader(KeyReader keys, long revision, RevisionWindow window) {
    /// Counts the keys one by one.
    long scanCount(KeyInterval range) {
        long count = 0;
        try (KeyCursor cursor = keys.at(range, revision, window.current(), null)) {
            while (cursor.next()) {
                count++;
            }
        }
        return count;
    }

    /// Visits the key and the [EventRow] of each event in `range` between this revision and
    /// `other`, which may be older or newer.
    ///
    /// @param maxEvents limits the events of all keys together
    /// @return false if some were left out, because they are too many or outside the window
    boolean forEachEventTo(
            long other, KeyInterval range, long maxEvents, BiConsumer<Bytes, ByteBuffer> visitor) {
        if (other == revision) {
            return true;
        }
        long low = Math.min(revision, other);
        long high = Math.max(revision, other);
        if (low < window.compacted() || high > window.current() || high - low > maxEvents) {
            return false;
        }
        try (Cursor events = keys.events(low, high)) {
            for (long seen = 0; events.next(); seen++) {
                if (seen == maxEvents) {
                    return false;
                }
                ByteBuffer event = events.value();
                Bytes key = EventRow.keyOf(event);
                if (range.contains(key)) {
                    visitor.accept(key, event);
                }
            }
        }
        return true;
    }
}
