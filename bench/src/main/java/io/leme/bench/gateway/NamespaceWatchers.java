package io.leme.bench.gateway;

import io.leme.testbed.body.RequestBodies;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpLoad;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.Polling;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Many watchers of the config maps of one namespace, and the updates that all of them receive.
///
/// Every watcher counts its events. One in ten also measures their latency, because parsing the
/// send time in every event would cost this process more than sending them costs the gateway. At
/// the end every watcher must have received every update.
record NamespaceWatchers(
        HttpConnections connections, HttpLoad updates, List<WatchEventMeter> watchers)
        implements AutoCloseable {
    private static final int WATCHERS_PER_TIMED_ONE = 10;
    private static final int CONFIG_MAPS = 100;
    private static final Duration CATCH_UP = Duration.ofSeconds(20);

    /// Opens watches in the namespace of the session, each on a connection of its own. The session
    /// sends the updates.
    static NamespaceWatchers open(LoadSession session, int count)
            throws IOException, InterruptedException {
        String configMaps = session.namespace().configMaps();
        HttpConnections writers = session.connections();
        for (int number = 0; number < CONFIG_MAPS; number++) {
            byte[] body = RequestBodies.configMap(number, 0);
            writers.call(OutgoingRequest.of(HttpMethod.POST, configMaps, body)).await(201, 409);
        }
        String query = "?watch=1&timeoutSeconds=590&resourceVersion=" + session.version(configMaps);
        HttpConnections connections = session.connector().open(count, 1);
        List<WatchEventMeter> watchers = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            watchers.add(new WatchEventMeter(number % WATCHERS_PER_TIMED_ONE == 0));
            connections.send(number, OutgoingRequest.get(configMaps + query), watchers.getLast());
        }
        HttpLoad updates = writers.load(number -> update(configMaps, number % CONFIG_MAPS));
        return new NamespaceWatchers(connections, updates, watchers);
    }

    private static OutgoingRequest update(String configMaps, long map) {
        return OutgoingRequest.of(
                HttpMethod.PUT,
                configMaps + "/" + RequestBodies.configMapName(map),
                RequestBodies.configMap(map, System.nanoTime()));
    }

    /// Measures the delivery of events. An operation is one event at one watcher. Latencies count
    /// from the sending of the update, at the timed watchers only.
    ///
    /// @param perSecond updates at a fixed rate
    Measurement run(double perSecond, Phases phases, Meter meter) throws InterruptedException {
        Pace pace = new Pace.OpenLoop(perSecond, updates.connectionCount());
        long[] delivered = new long[1];
        Meter counting =
                meter.with(
                        () -> watchers.forEach(WatchEventMeter::start),
                        () -> watchers.forEach(each -> delivered[0] += each.measured()));
        Measurement written = new LoadDriver(updates, pace, phases).run(counting);
        Polling.until(CATCH_UP, () -> problem().isEmpty());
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

    private Optional<String> problem() {
        long expected = updates.successes();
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
}
