package io.leme.common.top;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The space used in a store, by prefix. The map must not be changed.
///
/// @param summary empty where it would tell about prefixes that the reader may not see
/// @param time when the figures were computed
/// @param complete whether the scan has seen all keys
/// @param sampled whether the history is estimated from a sample of the revisions
public record SpaceUsage(
        Map<String, Size> prefixes,
        Optional<Summary> summary,
        Instant time,
        boolean complete,
        boolean sampled) {

    /// @param bytes of the present keys and their values
    /// @param historyBytes of the keys and values of all events since the last compaction
    public record Size(long keys, long bytes, long historyBytes) {
        public Size plus(Size other) {
            return new Size(
                    keys + other.keys, bytes + other.bytes, historyBytes + other.historyBytes);
        }

        private Amount amount() {
            return new Amount((double) keys, (double) (bytes + historyBytes));
        }
    }

    /// @param errorBytes the most that a prefix has beyond its row, or without having one
    public record Summary(Size total, long errorBytes) {}

    /// The part for a reader who may see only some prefixes.
    public SpaceUsage restrictedTo(Predicate<String> visible) {
        Map<String, Size> seen = new HashMap<>(prefixes);
        seen.keySet().removeIf(visible.negate());
        return new SpaceUsage(seen, Optional.empty(), time, complete, sampled);
    }

    /// The largest rows, in order.
    public SpaceUsage limitedTo(RowLimit limit) {
        return new SpaceUsage(
                limit.heaviest(prefixes, Size::amount), summary, time, complete, sampled);
    }
}
