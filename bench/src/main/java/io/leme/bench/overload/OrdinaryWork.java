package io.leme.bench.overload;

import io.leme.common.lifecycle.Waiting;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.WatchQueue;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// The work of the ordinary user: five times a second it creates a config map, waits for the watch
/// event, reads the config map and deletes it. It repeats no request, so each refusal is an error.
///
/// Threads: the figures are read after [#close].
final class OrdinaryWork implements AutoCloseable {
    private static final long INTERVAL_NANOS = Duration.ofMillis(200).toNanos();
    private static final Duration EVENT_TIMEOUT = Duration.ofSeconds(30);

    private final BenchNamespace user;
    private final ApiCaller watcher;
    private final WatchQueue events = new WatchQueue();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Map<String, Histogram> nanosOfSteps = new HashMap<>();
    private final List<String> errors = new ArrayList<>();

    /// Starts the work.
    OrdinaryWork(BenchNamespace user) throws IOException, InterruptedException {
        this.user = user;
        long version = user.caller().version(user.path("configmaps"));
        this.watcher = user.caller().endpoint().connect();
        new ApiWatch(watcher, 0, OutgoingRequest.get(user.path("configmaps")), events)
                .startAfter(version);
        thread.execute(() -> Waiting.unlessInterrupted(this::work));
    }

    /// The latency of the slowest of create, event and get.
    long p99Millis() {
        return nanosOfSteps.values().stream()
                .mapToLong(each -> each.getValueAtPercentile(99) / 1_000_000)
                .max()
                .orElse(0);
    }

    int errors() {
        return errors.size();
    }

    Optional<String> problem() {
        return errors.stream()
                .findFirst()
                .map(first ->
                        "the ordinary user had %d errors, first: %s".formatted(errors(), first));
    }

    private void work() throws InterruptedException {
        long start;
        do {
            start = System.nanoTime();
            try {
                cycle(start);
            } catch (IOException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        } while (!stop.await(start + INTERVAL_NANOS - System.nanoTime(), TimeUnit.NANOSECONDS));
    }

    private void cycle(long start) throws IOException, InterruptedException {
        String name = BenchNamespace.configMapName(start);
        user.caller().call(user.writeConfigMap(HttpMethod.POST, start), 201);
        measure("create", start);
        if (!events.await(
                event -> event.eventType().equals("ADDED") && event.name().equals(name),
                EVENT_TIMEOUT)) {
            throw new IOException("no watch event");
        }
        measure("event", start);
        long read = System.nanoTime();
        user.caller().call(OutgoingRequest.get(user.configMap(start)), 200);
        measure("get", read);
        user.caller().call(OutgoingRequest.delete(user.configMap(start)), 200);
    }

    /// Also counts the requests that were due meanwhile, because a stall would count only once.
    private void measure(String step, long start) {
        nanosOfSteps
                .computeIfAbsent(step, _ -> new Histogram(2))
                .recordValueWithExpectedInterval(System.nanoTime() - start, INTERVAL_NANOS);
    }

    /// Lets the current cycle end.
    @Override
    public void close() {
        stop.countDown();
        thread.close();
        watcher.close();
    }
}
