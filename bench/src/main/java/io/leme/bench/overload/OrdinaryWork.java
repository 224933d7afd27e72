package io.leme.bench.overload;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.testbed.body.RequestBodies;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.WatchLines;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// The work of the ordinary user: five times a second it creates a config map, waits for the watch
/// event, reads the config map and deletes it. It repeats no request, so each refusal is an error.
///
/// Threads: the figures are read after [#close].
final class OrdinaryWork implements AutoCloseable {
    private static final long INTERVAL_NANOS = Duration.ofMillis(200).toNanos();
    private static final Duration EVENT_TIMEOUT = Duration.ofSeconds(30);

    private final ApiUser user;
    private final HttpConnections watchConnection;
    private final WatchLines events = new WatchLines();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread =
            Thread.ofPlatform().name("ordinary-user").daemon().unstarted(this::work);
    private final Map<Step, Histogram> nanos = new EnumMap<>(Step.class);
    private int errors;
    private String firstError = "";

    private enum Step {
        CREATE,
        EVENT,
        GET
    }

    private OrdinaryWork(ApiUser user) throws IOException, InterruptedException {
        this.user = user;
        this.watchConnection = user.connect(HttpProtocol.HTTP_2, 1);
    }

    static OrdinaryWork start(ApiUser user) throws IOException, InterruptedException {
        String path =
                user.namespace().configMaps() + "?fieldSelector=metadata.name!%3Dkube-root-ca.crt";
        String version =
                new ObjectMapper()
                        .readTree(user.call(OutgoingRequest.get(path)))
                        .at("/metadata/resourceVersion")
                        .asText();
        var work = new OrdinaryWork(user);
        String watch = path + "&watch=true&timeoutSeconds=2592000&resourceVersion=" + version;
        work.watchConnection.send(0, OutgoingRequest.get(watch), work.events);
        work.thread.start();
        return work;
    }

    /// The latency of the slowest of create, event and get.
    long p99Millis() {
        return nanos.values().stream()
                .mapToLong(each -> each.getValueAtPercentile(99) / 1_000_000)
                .max()
                .orElse(0);
    }

    int errors() {
        return errors;
    }

    Optional<String> problem() {
        return errors == 0
                ? Optional.empty()
                : Optional.of(
                        "the ordinary user had %d errors, first: %s".formatted(errors, firstError));
    }

    private void work() {
        try {
            long start;
            do {
                start = System.nanoTime();
                try {
                    cycle(start);
                } catch (IOException e) {
                    if (errors++ == 0) {
                        firstError =
                                e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause());
                    }
                }
            } while (!stop.await(start + INTERVAL_NANOS - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void cycle(long start) throws IOException, InterruptedException {
        String configMaps = user.namespace().configMaps();
        String name = RequestBodies.configMapName(start);
        String path = configMaps + "/" + name;
        user.call(
                OutgoingRequest.of(
                        HttpMethod.POST, configMaps, RequestBodies.configMap(start, start)));
        measure(Step.CREATE, start);
        if (!events.await(
                line -> line.contains("\"ADDED\"") && line.contains(name), EVENT_TIMEOUT)) {
            throw new IOException("no watch event");
        }
        measure(Step.EVENT, start);
        long read = System.nanoTime();
        user.call(OutgoingRequest.get(path));
        measure(Step.GET, read);
        user.call(OutgoingRequest.delete(path));
    }

    /// Also counts the requests that were due meanwhile, because a stall would count only once.
    private void measure(Step step, long start) {
        nanos.computeIfAbsent(step, _ -> new Histogram(2))
                .recordValueWithExpectedInterval(System.nanoTime() - start, INTERVAL_NANOS);
    }

    /// Lets the current cycle end.
    @Override
    public void close() {
        stop.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
        watchConnection.close();
    }
}
