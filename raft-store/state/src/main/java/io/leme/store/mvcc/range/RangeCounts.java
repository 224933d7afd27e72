package io.leme.store.mvcc.range;

import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.StatePosition;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Counts the keys of ranges at any revision, at a cost that does not grow with their number.
///
/// It starts from a number that is known for a nearby revision, and corrects it by the events in
/// between. That number is an earlier count of the same range, or the sum of whole buckets of a
/// [KeyHistogram]. Keys are counted one by one only where they are fewer than those events.
///
/// Threads: any.
final class RangeCounts {
    private static final int SLOTS = 512;
    private static final int MAX_HISTOGRAMS = 64;

    /// A histogram is kept after this many revisions, or bytes of history.
    private static final int HISTOGRAM_REVISIONS = 1024;

    private static final int HISTOGRAM_BYTES = 1 << 20;

    /// With more events than this, an earlier count saves little compared with a histogram.
    private static final int MAX_EVENTS_SINCE_COUNT = 256;

    private final AtomicReferenceArray<@Nullable Count> slots = new AtomicReferenceArray<>(SLOTS);
    private final NavigableMap<Long, KeyHistogram> histograms = new TreeMap<>();

    /// The position of the latest histogram, which only the publishing thread uses.
    private StatePosition sampled = StatePosition.FRESH;

    private record Count(KeyInterval range, long revision, long keys) {}

    /// Is called with the histogram of each new revision that is published.
    void published(StatePosition position, KeyHistogram histogram) {
        if (position.revision() - sampled.revision() >= HISTOGRAM_REVISIONS
                || position.historyBytes() - sampled.historyBytes() >= HISTOGRAM_BYTES) {
            sampled = position;
            keep(position, histogram);
        }
    }

    private synchronized void keep(StatePosition position, KeyHistogram histogram) {
        histograms.headMap(position.compactRevision()).clear();
        histograms.put(position.revision(), histogram);
        if (histograms.size() > MAX_HISTOGRAMS) {
            // Every second histogram is dropped, so older histograms are further apart.
            List<Long> revisions = List.copyOf(histograms.keySet());
            for (int i = 1; i < revisions.size(); i += 2) {
                histograms.remove(revisions.get(i));
            }
        }
    }

    /// Caches a count, which may evict the count of another range.
    void put(KeyInterval range, long revision, long keys) {
        if (RecentPages.hasShortBounds(range)) {
            slots.set(slot(range), new Count(range, revision, keys));
        }
    }

    long count(KeyInterval range, RevisionReader at) {
        if (range.isEmpty()) {
            return 0;
        }
        Count known = slots.get(slot(range));
        OptionalLong derived =
                known != null && known.range.equals(range)
                        ? corrected(known, Math.min(known.keys, MAX_EVENTS_SINCE_COUNT), at)
                        : OptionalLong.empty();
        long keys = derived.orElseGet(() -> countByBuckets(range, at));
        put(range, at.revision(), keys);
        return keys;
    }

    private long countByBuckets(KeyInterval range, RevisionReader at) {
        Map.Entry<Long, KeyHistogram> next = nextHistogram(at);
        KeyHistogram.Buckets whole = next.getValue().within(range);
        if (whole == null) {
            return at.scanCount(range);
        }
        KeyInterval inner = whole.range();
        long keys =
                corrected(new Count(inner, next.getKey(), whole.keys()), whole.keys(), at)
                        .orElseGet(() -> at.scanCount(inner));
        keys += count(new KeyInterval(range.from(), inner.from()), at);
        return inner.isOpenEnded()
                ? keys
                : keys + count(new KeyInterval(inner.end(), range.end()), at);
    }

    private synchronized Map.Entry<Long, KeyHistogram> nextHistogram(RevisionReader at) {
        Map.Entry<Long, KeyHistogram> kept = histograms.ceilingEntry(at.revision());
        long current = at.window().current();
        return kept != null && kept.getKey() < current
                ? kept
                : Map.entry(current, at.keys().histogram());
    }

    private static OptionalLong corrected(Count known, long maxEvents, RevisionReader at) {
        long[] added = {0};
        boolean complete =
                at.forEachEventTo(
                        known.revision,
                        known.range,
                        maxEvents,
                        (_, event) -> {
                            if (EventRow.isDelete(event)) {
                                added[0]--;
                            } else if (EventRow.createsKey(event)) {
                                added[0]++;
                            }
                        });
        long difference = known.revision < at.revision() ? added[0] : -added[0];
        return complete ? OptionalLong.of(known.keys + difference) : OptionalLong.empty();
    }

    private static int slot(KeyInterval range) {
        return Math.floorMod(31 * range.from().longHash() + range.end().longHash(), SLOTS);
    }
}
