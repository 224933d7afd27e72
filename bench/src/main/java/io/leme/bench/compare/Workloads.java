package io.leme.bench.compare;

import com.google.protobuf.ByteString;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.SuccessTimes;
import io.leme.testbed.load.Target;
import io.leme.testbed.report.Figure;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/// Prepares the workload of a scenario, and contains those that consist of one load.
final class Workloads {
    /// Begins when every member answers, without a warm-up. A sixth of it is 10 s.
    static final Phases FIRST_MINUTE = Phases.of(Duration.ofMinutes(1));

    static final int VALUE_BYTES = 256;

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final KeyGenerator KEYS = new KeyGenerator("bench/", 100_000, VALUE_BYTES);

    private Workloads() {}

    /// Writes the data that the scenario reads.
    ///
    /// @param closer is closed after the last round
    /// @param progress receives messages about long steps
    static Workload prepare(
            Scenario scenario, ClusterUnderTest tested, Closer closer, Consumer<String> progress)
            throws IOException, InterruptedException {
        Connections connections = tested.connections();
        Load puts = Loads.put(connections, KEYS);
        int size = scenario.size();
        return switch (scenario.kind()) {
            case OPEN, CLOSED, READ, BESIDE, ROLLING_RESTART ->
                    ProductionWorkloads.prepare(scenario, tested, closer, progress);
            case PUT, PUT_OPEN -> of(puts);
            case REST_PUT -> Workloads::restPuts;
            case TXN -> of(Loads.updates(connections, KEYS, false));
            case GET ->
                    of(Loads.get(connections, filled(connections, "get/", 10_000, VALUE_BYTES)));
            case RANGE -> fullRange(connections, size, false);
            case RANGE_STREAM -> fullRange(connections, size, true);
            case COUNT -> count(connections, size);
            case KEEP_ALIVE ->
                    of(new KeepAliveLoad(connections, scenario.warmUpPace().maxInFlight(), closer));
            case WATCH, WATCH_IN_TURN -> trial -> WatchWorkloads.fanOut(trial, KEYS, size);
            case CATCH_UP -> WatchWorkloads.catchUp(tested, KEYS, size, closer);
            case STALLED_WATCH -> trial -> WatchWorkloads.stalled(trial, KEYS);
            case WATCHERS -> trial -> WatchWorkloads.ofOneKeyEach(trial, size);
            case LARGE ->
                    trial -> new LargeStoreRun(trial, LargeStoreRun.keys(size), progress).run();
            case FAILOVER -> trial -> new MemberChanges(trial, puts, progress).killLeaders(size);
            case MOVE_LEADER -> trial -> new MemberChanges(trial, puts, progress).moveLeader(size);
            case START -> Workloads::idle;
            case COLD -> trial -> coldPuts(trial, puts);
        };
    }

    static Workload of(Load load) {
        return trial -> trial.measure(load);
    }

    private static KeyGenerator filled(
            Connections connections, String prefix, int count, int valueBytes)
            throws InterruptedException {
        var keys = new KeyGenerator(prefix, count, valueBytes);
        Loads.putAll(connections, keys);
        return keys;
    }

    private static Workload count(Connections connections, int count) throws InterruptedException {
        var request =
                Loads.all(filled(connections, "count/", count, 64)).setCountOnly(true).build();
        Consumer<RangeResponse> check = answer -> requireKeys("count", answer.getCount(), count);
        return of(GrpcLoad.of(connections, KVGrpc.getRangeMethod(), _ -> request, check));
    }

    /// Counts the keys of the first response. Later ones are checked by their size.
    private static Workload fullRange(Connections connections, int count, boolean streamed)
            throws InterruptedException {
        KeyGenerator keys = filled(connections, "range/", count, 1024);
        RangeRequest all = Loads.all(keys).build();
        RangeResponse first = connections.kv(TIMEOUT).range(all);
        requireKeys("range", first.getKvsCount(), count);
        if (streamed) {
            var found = new AtomicLong();
            connections
                    .kv(TIMEOUT)
                    .rangeStream(all)
                    .forEachRemaining(
                            part -> found.addAndGet(part.getRangeResponse().getKvsCount()));
            requireKeys("stream", found.get(), count);
        }
        long bytes = first.getSerializedSize();
        Load reads = Loads.fullRange(connections, keys, streamed, bytes);
        return trial -> trial.put(Figure.BYTES, trial.measure(reads).perSecond() * bytes / 1e6);
    }

    private static void requireKeys(String what, long found, int expected) {
        if (found != expected) {
            throw new IllegalStateException(
                    "a %s of %d keys, not %d".formatted(what, found, expected));
        }
    }

    /// Puts over HTTP/2: through the REST API of a gateway, or else through etcd's JSON gateway. It
    /// connects for each run, because a server may close connections while others take their turns.
    private static void restPuts(Trial trial) throws IOException, InterruptedException {
        Target target = trial.servers.target();
        Optional<UpCluster.Application> application =
                trial.servers instanceof UpCluster machines
                        ? Optional.of(machines.application())
                        : Optional.empty();
        List<ApiEndpoint> servers = new ArrayList<>();
        for (URI url : target.endpoints()) {
            ApiEndpoint server = ApiEndpoint.of(url, target.tls().orElseThrow());
            servers.add(application.map(its -> server.withToken(its.token())).orElse(server));
        }
        byte[] value = KEYS.value(0).toByteArray();
        Base64.Encoder base64 = Base64.getEncoder();
        String start = "{\"value\":\"" + base64.encodeToString(value) + "\",\"key\":\"";

        try (var http = ApiCaller.open(servers, HttpProtocol.HTTP_2, trial.connections.size(), 1)) {
            trial.measure(
                    http.load(i -> {
                        ByteString key = KEYS.key(i);
                        if (application.isPresent()) {
                            String path =
                                    "/kv/"
                                            + application.get().namespace()
                                            + "/"
                                            + key.toStringUtf8();
                            return new OutgoingRequest(
                                    HttpMethod.PUT,
                                    path,
                                    value,
                                    "application/octet-stream",
                                    "application/json",
                                    true);
                        }
                        String json = start + base64.encodeToString(key.toByteArray()) + "\"}";
                        return OutgoingRequest.post("/v3/kv/put", json);
                    }));
        }
    }

    /// Reports how long the cluster took to start, and measures its CPU usage without requests.
    private static void idle(Trial trial) throws InterruptedException {
        Thread.sleep(trial.phases.warmUp());
        trial.meter.start();
        Thread.sleep(trial.phases.measure());
        trial.meter.stop();
        double millis = trial.servers.startFigures().getOrDefault(Figure.READY, 0.0);
        Histogram once = new Histogram(3);
        once.recordValue((long) (millis * 1e6));
        trial.reportOnly(new Measurement(1, millis / 1e3, once, 0, Optional.empty()))
                .put(Figure.READY, millis)
                .put(Figure.IDLE_CPU, trial.cpuPercent());
    }

    /// Reports the rates in the first, third and last sixth of the time, because a JVM that has
    /// just started compiles meanwhile.
    private static void coldPuts(Trial trial, Load puts) throws InterruptedException {
        var times = new SuccessTimes();
        long start = System.nanoTime() + trial.phases.warmUp().toNanos();
        long sixth = trial.phases.measure().toNanos() / 6;
        trial.measure(times.recording(puts));
        trial.put(Figure.FIRST_RATE, times.perSecond(start, start + sixth))
                .put(Figure.THIRD_RATE, times.perSecond(start + 2 * sixth, start + 3 * sixth))
                .put(Figure.LAST_RATE, times.perSecond(start + 5 * sixth, start + 6 * sixth))
                .put(Figure.LOAD_CPU, trial.meter.cpuSeconds());
        trial.servers.startFigures().forEach(trial::put);
    }
}
