package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// The numbers of keys that recent pages have left of their ranges. A client asks for the next page
/// from just after its last key and at the same revision, where keys could only be counted one by
/// one. Such a number stays true, because a revision never changes.
///
/// Threads: any.
public final class RemainingCounts {
    private static final int SLOTS = 256;
    private static final int MAX_KEY_BYTES = 1024;

    private final AtomicReferenceArray<@Nullable Remainder> slots =
            new AtomicReferenceArray<>(SLOTS);

    private record Remainder(KeyInterval range, long revision, long count) {}

    /// May replace the number of another range.
    void put(KeyInterval range, long revision, long count) {
        if (range.from().length() <= MAX_KEY_BYTES && range.end().length() <= MAX_KEY_BYTES) {
            slots.set(slot(range.from(), revision), new Remainder(range, revision, count));
        }
    }

    OptionalLong get(KeyInterval range, long revision) {
        Remainder known = slots.get(slot(range.from(), revision));
        return known != null && known.revision() == revision && known.range().equals(range)
                ? OptionalLong.of(known.count())
                : OptionalLong.empty();
    }

    private static int slot(Bytes from, long revision) {
        return Math.floorMod(from.longHash() + revision, SLOTS);
    }
}
