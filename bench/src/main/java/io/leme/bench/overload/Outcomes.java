package io.leme.bench.overload;

import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.FixedCountRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/// Sends requests, and counts how they ended: by status code of HTTP or gRPC, or without a complete
/// response.
///
/// Threads: any.
final class Outcomes {
    /// The connection or the stream was closed.
    static final String CLOSED = "closed";

    /// The request was still open when its client left on purpose.
    static final String LEFT = "left";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Map<String, Integer> counts = new TreeMap<>();
    private final Map<String, String> firstDetails = new TreeMap<>();
    private final Histogram nanos = new Histogram(2);

    /// Sends requests in all slots of the caller, and waits for their ends.
    void send(ApiCaller caller, int count, IntFunction<OutgoingRequest> requests)
            throws IOException, InterruptedException {
        await(start(caller, count, requests, () -> CLOSED));
    }

    /// Sends one request in each slot, and disconnects after a time or when all have ended.
    void sendAndLeave(ApiCaller caller, Duration time, IntFunction<OutgoingRequest> requests)
            throws IOException, InterruptedException {
        var unanswered = new AtomicReference<>(CLOSED);
        FixedCountRun run = start(caller, caller.slots(), requests, unanswered::get);
        var _ = run.await(time);
        unanswered.set(LEFT);
        caller.disconnect();
        await(run);
    }

    private FixedCountRun start(
            ApiCaller caller,
            int count,
            IntFunction<OutgoingRequest> requests,
            Supplier<String> unanswered) {
        var run =
                new FixedCountRun(
                        count,
                        caller.slots(),
                        (slot, number, done) -> {
                            long start = System.nanoTime();
                            caller.send(
                                    slot,
                                    requests.apply((int) number),
                                    ApiCaller.EXCERPT_BYTES,
                                    response -> {
                                        int status = response.status();
                                        add(
                                                status == 0
                                                        ? unanswered.get()
                                                        : Integer.toString(status),
                                                response,
                                                start);
                                        done.succeeded();
                                    });
                        });
        run.start();
        return run;
    }

    static void await(FixedCountRun run) throws IOException, InterruptedException {
        if (!run.await(TIMEOUT)) {
            throw new IOException("requests had not ended after " + TIMEOUT.toSeconds() + " s");
        }
    }

    synchronized void add(String outcome, Object detail, long startNanos) {
        counts.merge(outcome, 1, Integer::sum);
        firstDetails.computeIfAbsent(outcome, _ -> detail.toString());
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
