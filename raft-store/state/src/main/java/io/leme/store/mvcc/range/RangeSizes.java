package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Gives upper bounds for the memory that ranges take, so that apply can tell without a scan that a
/// transaction is within the [MemoryLimit].
///
/// Spans of keys are measured once. Since then they can have grown by no more than all that was
/// written. The bounds differ between members, so they may only prove that something fits.
///
/// Used by the apply thread only.
public final class RangeSizes {
    private static final long SPAN_BYTES = 1 << 20;
    private static final int MIN_SPAN_KEYS = 64;

    /// After this many written bytes, the bounds would be too loose.
    private static final long MAX_WRITTEN_BYTES = MemoryLimit.MAX_BYTES / 4;

    private static final long MAX_HEAP_BYTES = 1 << 20;

    /// A range is measured only if it has at most this many keys per key that the request visits.
    private static final int KEYS_PER_VISITED_KEY = 512;

    /// A request that visits fewer keys than this is scanned instead of measured.
    private static final int MIN_VISITED_KEYS = 16;

    private static final int MAX_MEASURED_KEYS = 1 << 20;

    /// The spans by their first keys. They do not overlap.
    private final NavigableMap<Bytes, Span> spans = new TreeMap<>();

    private Size written = new Size();
    private long heapBytes;

    /// @param until null if the span has no end
    private record Span(@Nullable Bytes until, Size size) {}

    /// Has to be called for each put.
    public void written(Bytes key, int valueBytes) {
        if (!spans.isEmpty()) {
            written.add(key, valueBytes);
        }
    }

    /// Forgets all measurements, for a caller that has found the bounds too loose.
    public void clear() {
        spans.clear();
        written = new Size();
        heapBytes = 0;
    }

    /// Returns an upper bound for the memory of [RangeQuery#scanCandidates], or empty if that scan
    /// is cheaper than measuring the range.
    ///
    /// @param current the revision of `keys`
    public OptionalLong ofCandidates(Range request, KeyReader keys, long current) {
        var query = new RangeQuery(keys, request, current);
        return isWorthMeasuring(request, query, keys)
                ? OptionalLong.of(
                        measured(request.range(), keys)
                                .ofAtMost(query.scanLimit(), query.holdsValues()))
                : OptionalLong.empty();
    }

    /// Returns an upper bound for the memory of the keys in the result.
    public long ofResult(Range request, KeyReader keys, long current) {
        var query = new RangeQuery(keys, request, current);
        var size = new Size();
        if (isWorthMeasuring(request, query, keys)) {
            size.add(measured(request.range(), keys));
        } else {
            query.scanCandidates(size::add);
        }
        return size.ofAtMost(
                request.limit() > 0 ? request.limit() : Long.MAX_VALUE, !request.keysOnly());
    }

    private static boolean isWorthMeasuring(Range request, RangeQuery query, KeyReader keys) {
        KeyInterval range = request.range();
        if (range.isSingle() || range.isEmpty() || request.countOnly() || !query.isLatest()) {
            return false;
        }
        KeyHistogram.Buckets whole = keys.histogram().within(range);
        long count = whole == null ? 0 : whole.keys();
        return count <= MAX_MEASURED_KEYS
                && query.scanLimit() >= Math.max(MIN_VISITED_KEYS, count / KEYS_PER_VISITED_KEY);
    }

    private Size measured(KeyInterval range, KeyReader keys) {
        if (written.allBytes > MAX_WRITTEN_BYTES || heapBytes > MAX_HEAP_BYTES) {
            clear();
        }
        var sum = new Size();
        sum.add(written);
        Bytes from = range.from();
        while (from != null && range.contains(from)) {
            Map.Entry<Bytes, Span> below = spans.floorEntry(from);
            Span span = below == null ? null : below.getValue();
            if (span == null || (span.until != null && span.until.compareTo(from) <= 0)) {
                Bytes next = spans.higherKey(from);
                span =
                        measure(
                                from,
                                next != null && range.contains(next)
                                        ? next
                                        : range.upperBound().orElse(null),
                                keys);
                spans.put(from, span);
                heapBytes += MemoryLimit.ofRead(from, span.until == null ? 0 : span.until.length());
            }
            sum.add(span.size);
            from = span.until;
        }
        return sum;
    }

    /// Measures the first span of the keys with `from <= key < until`.
    private static Span measure(Bytes from, @Nullable Bytes until, KeyReader keys) {
        var size = new Size();
        var sink = new RangeQuery.ValueSizeSink(size::add);
        try (KeyCursor cursor = keys.latest(from, until)) {
            while (cursor.next()) {
                if (size.allBytes >= SPAN_BYTES && size.keys >= MIN_SPAN_KEYS) {
                    return new Span(cursor.key(), size);
                }
                cursor.passTo(sink);
            }
        }
        return new Span(until, size);
    }

    /// Sums [MemoryLimit#ofRead] over keys, with and without their values.
    private static final class Size {
        private long keys;
        private long keyBytes;
        private long allBytes;
        private long largestBytes;

        void add(Bytes key, int valueBytes) {
            long bytes = MemoryLimit.ofRead(key, valueBytes);
            keys++;
            keyBytes += bytes - valueBytes;
            allBytes += bytes;
            largestBytes = Math.max(largestBytes, bytes);
        }

        void add(Size other) {
            keys += other.keys;
            keyBytes += other.keyBytes;
            allBytes += other.allBytes;
            largestBytes = Math.max(largestBytes, other.largestBytes);
        }

        long ofAtMost(long maxKeys, boolean withValues) {
            return Math.min(
                    withValues ? allBytes : keyBytes, Math.min(maxKeys, keys) * largestBytes);
        }
    }
}
