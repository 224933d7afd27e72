package io.leme.bench.overload;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/// Counts how requests ended: by status code of HTTP or gRPC, or without a complete response.
///
/// Threads: any.
final class Outcomes {
    /// The connection or the stream was closed.
    static final String CLOSED = "closed";

    /// The request was still open when its client left on purpose.
    static final String LEFT = "left";

    private final Map<String, Integer> counts = new TreeMap<>();
    private final Map<String, String> firstDetails = new TreeMap<>();
    private final Histogram nanos = new Histogram(2);

    /// @param detail start of the response, or cause of the failure
    synchronized void add(String outcome, String detail, long startNanos) {
        counts.merge(outcome, 1, Integer::sum);
        firstDetails.putIfAbsent(outcome, detail);
        nanos.recordValue(System.nanoTime() - startNanos);
    }

    synchronized int count(String outcome) {
        return counts.getOrDefault(outcome, 0);
    }

    /// Duration of the requests.
    synchronized double seconds(double percentile) {
        return nanos.getValueAtPercentile(percentile) / 1e9;
    }

    /// Describes each outcome that is not expected.
    synchronized List<String> otherThan(Set<String> expected) {
        return counts.keySet().stream()
                .filter(outcome -> !expected.contains(outcome))
                .map(outcome ->
                        "%d requests ended with %s: %s"
                                .formatted(count(outcome), outcome, firstDetails.get(outcome)))
                .toList();
    }

    /// @throws IOException if there were other outcomes
    void require(String... expected) throws IOException {
        List<String> others = otherThan(Set.of(expected));
        if (!others.isEmpty()) {
            throw new IOException(String.join("; ", others));
        }
    }

    @Override
    public synchronized String toString() {
        return counts.keySet().stream()
                .map(outcome -> outcome + ":" + count(outcome))
                .collect(Collectors.joining(" "));
    }
}
