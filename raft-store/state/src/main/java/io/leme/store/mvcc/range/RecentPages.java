package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.StoreBudget;
import io.leme.store.storage.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Caches what the next page of a range needs: the number of keys in the rest of the range, and its
/// [EventIndex]. A client asks for the next page from just after its last key and at the same
/// revision, where keys could only be counted one by one. Both stay true, because a revision never
/// changes.
///
/// Threads: any.
public final class RecentPages {
    private static final int SLOTS = 256;
    private static final int MAX_KEY_BYTES = 1024;
    private static final int FILLED_INDEXES = 2;

    /// A discarded index stays known, or concurrent lists would each build a new one for each page.
    private static final int KNOWN_INDEXES = 32;

    private final AtomicReferenceArray<@Nullable Remainder> slots =
            new AtomicReferenceArray<>(SLOTS);

    /// From the newest to the oldest.
    private final List<EventIndex> indexes = new ArrayList<>();

    private record Remainder(KeyInterval range, long revision, long count) {}

    /// May replace the number of another range.
    void putCount(KeyInterval range, long revision, long count) {
        if (hasShortBounds(range)) {
            slots.set(slot(range.from(), revision), new Remainder(range, revision, count));
        }
    }

    OptionalLong count(KeyInterval range, long revision) {
        Remainder known = slots.get(slot(range.from(), revision));
        return known != null && known.revision() == revision && known.range().equals(range)
                ? OptionalLong.of(known.count())
                : OptionalLong.empty();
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

    private static boolean hasShortBounds(KeyInterval range) {
        return range.from().length() <= MAX_KEY_BYTES && range.end().length() <= MAX_KEY_BYTES;
    }

    private static int slot(Bytes from, long revision) {
        return Math.floorMod(from.longHash() + revision, SLOTS);
    }
}
