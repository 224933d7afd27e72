package io.leme.store.mvcc.range;

import io.leme.store.base.KeyInterval;
import io.leme.store.base.StoreBudget;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Reader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Caches what the next page of a range, or the next request for it, needs: numbers of keys, lists
/// of keys, and the [EventIndex]. A client asks for the next page from just after its last key and
/// at the same revision. All of it stays true, because a revision never changes.
///
/// Threads: any.
public final class RecentPages {

    private static final int MAX_KEY_BYTES = 1024;
    private static final int FILLED_INDEXES = 2;

    /// A discarded index stays known, or concurrent lists would each build a new one for each page.
    private static final int KNOWN_INDEXES = 32;

    private final RangeCounts counts = new RangeCounts();
    private final KeyListCache keyLists = new KeyListCache(StoreBudget.ofHeap().keyListBytes());
    private volatile long compactRevision = -1;

    /// The latest revision, which only the publishing thread uses.
    private long publishedRevision = Long.MAX_VALUE;

    /// From the newest to the oldest.
    private final List<EventIndex> indexes = new ArrayList<>();

    /// Has to be called before a state is published.
    public void publishing(StatePosition position, KeyHistogram histogram) {
        compactRevision = position.compactRevision();
        // A standby's state may hold a part of the next revision until its revision advances.
        if (position.revision() > publishedRevision) {
            counts.published(position, histogram);
        }
        publishedRevision = position.revision();
    }

    /// Every published state has all its events above this revision.
    long compactRevision() {
        return compactRevision;
    }

    RangeCounts counts() {
        return counts;
    }

    KeyListCache keyLists() {
        return keyLists;
    }

    /// Builds an index and keeps it, for which an older one may be discarded. It stays empty if the
    /// bounds of the range are too long to keep.
    EventIndex buildIndex(KeyInterval range, long revision, Reader rows) {
        var index = new EventIndex(range, revision);
        if (hasShortBounds(range)) {
            add(index);
            index.fill(rows, StoreBudget.ofHeap().eventIndexBytes());
        }
        return index;
    }

    private synchronized void add(EventIndex index) {
        indexes.addFirst(index);
        if (indexes.size() > FILLED_INDEXES) {
            indexes.get(FILLED_INDEXES).discard();
        }
        if (indexes.size() > KNOWN_INDEXES) {
            indexes.removeLast();
        }
    }

    /// Frees the index of a range whose last page was read.
    synchronized void finish(KeyInterval range, long revision) {
        EventIndex known = index(range, revision);
        if (known != null) {
            known.discard();
            indexes.remove(known);
        }
    }

    /// The index that an earlier page has built, or null.
    synchronized @Nullable EventIndex index(KeyInterval range, long revision) {
        return indexes.stream()
                .filter(index -> index.covers(range, revision))
                .findFirst()
                .orElse(null);
    }

    static boolean hasShortBounds(KeyInterval range) {
        return range.from().length() <= MAX_KEY_BYTES && range.end().length() <= MAX_KEY_BYTES;
    }
}
