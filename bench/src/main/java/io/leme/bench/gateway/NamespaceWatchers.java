package io.leme.bench.gateway;

import io.leme.bench.http.BlockingResponse;
import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.OutgoingRequest;
import io.leme.bench.http.ResponseHandler;
import io.leme.bench.load.Load;
import io.leme.bench.load.LoadDriver;
import io.leme.bench.load.Measurement;
import io.leme.bench.load.Pace;
import io.leme.bench.load.Phases;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/// Many watchers of the config maps of one namespace, and the updates that all of them receive.
///
/// Every watcher counts its events. One in ten also measures their latency, because parsing the
/// send time in every event would cost this process more than sending them costs the gateway. At
/// the end every watcher must have received every update.
final class NamespaceWatchers implements AutoCloseable {
    private static final int WATCHERS_PER_TIMED_ONE = 10;
    private static final int CONFIG_MAPS = 100;
    private static final long CATCH_UP_NANOS = 20_000_000_000L;

    private final HttpConnections connections;
    private final HttpConnections writers;
    private final String configMaps;
    private final List<WatchEventMeter> watchers = new ArrayList<>();
    private final LongAdder writes = new LongAdder();

    private NamespaceWatchers(
            HttpConnections connections, HttpConnections writers, String configMaps) {
        this.connections = connections;
        this.writers = writers;
        this.configMaps = configMaps;
    }

    /// Opens watches in the namespace of the session, each on a connection of its own. The session
    /// sends the updates.
    static NamespaceWatchers open(LoadSession session, int count)
            throws IOException, InterruptedException {
        HttpConnections connections = session.connector().open(count, 1);
        String configMaps = session.namespace().configMaps();
        var opened = new NamespaceWatchers(connections, session.connections(), configMaps);
        String version = opened.prepare();
        String path = configMaps + "?watch=1&timeoutSeconds=590&resourceVersion=" + version;
        for (int number = 0; number < count; number++) {
            WatchEventMeter watcher = new WatchEventMeter(number % WATCHERS_PER_TIMED_ONE == 0);
            opened.watchers.add(watcher);
            connections.send(number, HttpMethod.GET, path, watcher);
        }
        return opened;
    }

    /// Creates the config maps that are updated later.
    ///
    /// @return the resource version after which the watches start
    private String prepare() throws IOException, InterruptedException {
        for (int number = 0; number < CONFIG_MAPS; number++) {
            byte[] body = RequestBodies.configMap(number, 0);
            writers.call(OutgoingRequest.of(HttpMethod.POST, configMaps, body)).await(201, 409);
        }
        BlockingResponse listed = writers.call(OutgoingRequest.get(configMaps + "?limit=1"));
        return ResourceVersionParser.first(listed.await(200));
    }

    /// Measures the delivery of events. An operation is one event at one watcher. Latencies count
    /// from the sending of the update, at the timed watchers only.
    ///
    /// @param perSecond updates at a fixed rate
    Measurement run(double perSecond, Phases phases, Runnable onMeasureStart, Runnable onMeasureEnd)
            throws InterruptedException {
        Load load = load();
        Pace pace = new Pace.OpenLoop(perSecond, writers.slots());
        Runnable open =
                () -> {
                    watchers.forEach(WatchEventMeter::start);
                    onMeasureStart.run();
                };
        long[] delivered = new long[1];
        Runnable close =
                () -> {
                    delivered[0] = watchers.stream().mapToLong(WatchEventMeter::measured).sum();
                    onMeasureEnd.run();
                };
        Measurement written = new LoadDriver(load, pace, phases).run(open, close);
        awaitAll();
        var latencies = watchers.getFirst().latencies();
        watchers.stream().skip(1).forEach(each -> latencies.add(each.latencies()));
        Measurement seen =
                new Measurement(
                        delivered[0],
                        written.seconds(),
                        latencies,
                        written.failures(),
                        written.firstFailure());
        return problem().map(seen::withFailure).orElse(seen);
    }

    private Load load() {
        HttpLoad.RequestSource source =
                (target, slot, number, handler) -> {
                    long map = number % CONFIG_MAPS;
                    target.send(
                            slot,
                            HttpMethod.PUT,
                            configMaps + "/" + RequestBodies.configMapName(map),
                            RequestBodies.configMap(map, System.nanoTime()),
                            new CountingHandler(handler));
                };
        return new HttpLoad(writers, source);
    }

    private void awaitAll() throws InterruptedException {
        long end = System.nanoTime() + CATCH_UP_NANOS;
        while (problem().isPresent() && System.nanoTime() < end) {
            Thread.sleep(20);
        }
    }

    private Optional<String> problem() {
        long expected = writes.sum();
        Optional<String> broken =
                watchers.stream().flatMap(each -> each.problem().stream()).findFirst();
        if (broken.isPresent()) {
            return broken;
        }
        long late = watchers.stream().filter(each -> each.events() != expected).count();
        return late == 0
                ? Optional.empty()
                : Optional.of(late + " watchers did not receive all of " + expected + " writes");
    }

    @Override
    public void close() {
        connections.close();
    }

    /// Counts the successful updates.
    private final class CountingHandler implements ResponseHandler {
        private final ResponseHandler handler;

        CountingHandler(ResponseHandler handler) {
            this.handler = handler;
        }

        @Override
        public void part(ByteBuf piece) {
            handler.part(piece);
        }

        @Override
        public void ended(int status) {
            if (status == 200) {
                writes.increment();
            }
            handler.ended(status);
        }

        @Override
        public void failed(Throwable cause) {
            handler.failed(cause);
        }
    }
}
