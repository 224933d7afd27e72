package io.leme.bench.verify.matrix;

import io.leme.bench.verify.matrix.RequestTimes.Request;
import io.leme.bench.verify.matrix.ServiceLevel.Client;
import io.leme.client.LemeClient;
import io.leme.client.config.CallObserver;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.lease.LeaseListener;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.load.Polling;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.WatchGrpc;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The clients of one cell. Writes, watch and lease each have a Java client with default settings
/// and all endpoints, so that none learns of the fault from another. Requests are sent at a fixed
/// rate, whether earlier ones have ended or not.
final class CellClients {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration BASELINE = Duration.ofSeconds(2);

    /// The client renews after a third of it, so the lease survives the longest allowed outage.
    private static final Duration LEASE_TTL = Duration.ofSeconds(15);

    private final MatrixServers servers;
    private final LocalMember victim;
    private final Closer closer;
    private final String prefix;
    private final LemeClient writer;
    private final Map<Client, RequestTimes> times = new EnumMap<>(Client.class);
    private final Map<Client, Double> usualMedians = new EnumMap<>(Client.class);
    private final Map<String, Integer> portsOfMethods = new ConcurrentHashMap<>();
    private final Map<String, Request> awaitedEvents = new ConcurrentHashMap<>();
    private final Set<String> written = ConcurrentHashMap.newKeySet();
    private final Set<String> losses = ConcurrentHashMap.newKeySet();

    /// Starts the clients, and returns when their usual medians are known.
    ///
    /// @param closer stops them
    CellClients(MatrixServers servers, LocalMember victim, Closer closer)
            throws IOException, InterruptedException {
        this.servers = servers;
        this.victim = victim;
        this.closer = closer;
        this.prefix = "matrix/" + servers.uniqueName() + "/";
        for (Client client : Client.values()) {
            times.put(client, new RequestTimes());
        }
        this.writer = connect();
        begin();
        measureUsualMedians();
    }

    /// The first call of a client goes to its first endpoint.
    private LemeClient connect() {
        String[] endpoints =
                Stream.concat(Stream.of(victim), servers.cluster().others(victim).stream())
                        .map(member -> member.address().clientUrl().toString())
                        .toArray(String[]::new);
        CallObserver observer =
                (method, endpoint) -> {
                    portsOfMethods.put(method, endpoint.port());
                    return _ -> {};
                };
        return closer.add(LemeClient.builder().endpoints(endpoints).observer(observer).build());
    }

    private void begin() throws IOException, InterruptedException {
        Watcher watcher =
                closer.add(
                        connect()
                                .watches()
                                .watch(
                                        WatchRequest.of(KeyRange.prefix(ByteSequence.utf8(prefix))),
                                        new Events()));
        servers.require("the watch is not created", watcher.created()::isDone);
        long lease = writer.leases().grant(LEASE_TTL.toSeconds()).id();
        closer.add(connect().leases().keepAlive(lease, new Renewals()));
        ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
        closer.add("requests", requests::shutdownNow);
        var timer = closer.add(Executors.newSingleThreadScheduledExecutor());
        long nanos = INTERVAL.toNanos();
        var _ = timer.scheduleWithFixedDelay(() -> write(requests), 0, nanos, TimeUnit.NANOSECONDS);
        var _ =
                timer.scheduleWithFixedDelay(
                        () -> create(requests), nanos / 2, nanos, TimeUnit.NANOSECONDS);
    }

    /// Puts a new key and reads it. Its event is due from the same moment.
    private void write(Executor requests) {
        String name = prefix + servers.uniqueName();
        ByteSequence key = ByteSequence.utf8(name);
        Request request = timesOf(Client.WRITES).add(System.nanoTime());
        awaitedEvents.put(name, timesOf(Client.WATCH).add(System.nanoTime()));
        requests.execute(() -> {
            try {
                var _ = writer.kv().put(key, key);
                written.add(name);
                servers.acknowledge(name);
                if (writer.kv().get(key).first().filter(kv -> kv.value().equals(key)).isEmpty()) {
                    losses.add("a write in the next read");
                }
                request.succeed(System.nanoTime());
            } catch (StoreException _) {
                // The request stays without success.
            }
        });
    }

    private void create(Executor requests) {
        Request request = timesOf(Client.GATEWAY).add(System.nanoTime());
        requests.execute(() -> {
            try {
                if (servers.createAndList()) {
                    request.succeed(System.nanoTime());
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /// Renewals are too rare to have a median.
    private void measureUsualMedians() throws IOException, InterruptedException {
        Thread.sleep(BASELINE);
        servers.require(
                "the clients are not served before the fault",
                () -> {
                    long now = System.nanoTime();
                    long from = now - BASELINE.toNanos();
                    Set<Client> frequent = EnumSet.complementOf(EnumSet.of(Client.LEASE));
                    frequent.forEach(
                            client -> usualMedians.put(client, timesOf(client).median(from)));
                    return frequent.stream()
                            .allMatch(client -> timesOf(client).isSteady(from, now));
                });
    }

    /// Whether the streams of the watch and the lease, and the gateway, are at the victim. Writes
    /// go to all members in turn.
    boolean useVictim() throws InterruptedException {
        int port = victim.address().clientUrl().getPort();
        return Stream.of(WatchGrpc.getWatchMethod(), LeaseGrpc.getLeaseKeepAliveMethod())
                        .allMatch(method ->
                                portsOfMethods.getOrDefault(method.getFullMethodName(), 0) == port)
                && servers.memberOfGateway().equals(victim);
    }

    ServiceLevel serviceSince(long from) {
        long now = System.nanoTime();
        var outages = new EnumMap<Client, Duration>(Client.class);
        times.forEach((client, requests) -> outages.put(client, requests.longestOutage(from, now)));
        long window = Math.max(from, now - RequestTimes.STEADY.toNanos());
        double slowdown =
                usualMedians.entrySet().stream()
                        .mapToDouble(
                                usual -> timesOf(usual.getKey()).median(window) / usual.getValue())
                        .max()
                        .orElseThrow();
        return new ServiceLevel(
                outages,
                slowdown,
                times.values().stream().allMatch(each -> each.isSteady(from, now)));
    }

    /// What the clients have lost. Waits for the events of the writes that are acknowledged now.
    List<String> losses() throws InterruptedException {
        List<String> due = List.copyOf(written);
        if (!Polling.until(
                servers.plan().bound(), () -> due.stream().noneMatch(awaitedEvents::containsKey))) {
            losses.add("events");
        }
        return losses.stream().sorted().toList();
    }

    private RequestTimes timesOf(Client client) {
        return Objects.requireNonNull(times.get(client));
    }

    /// Each key is put once, so a second event is a repetition.
    private final class Events implements WatchListener {
        @Override
        public void onEvents(WatchBatch batch) {
            for (WatchEvent event : batch.events()) {
                Request request = awaitedEvents.remove(event.kv().key().toUtf8());
                if (request == null) {
                    losses.add("the position of the watch");
                } else {
                    request.succeed(System.nanoTime());
                }
            }
        }

        @Override
        public void onCompacted(long compactRevision) {
            losses.add("the watch");
        }

        @Override
        public void onError(StoreException error) {
            losses.add("the watch");
        }
    }

    /// Counts each renewal as a request that is due a third of the time to live after the last.
    private final class Renewals implements LeaseListener {
        private Request next = timesOf(Client.LEASE).add(System.nanoTime());

        @Override
        public void onRenewed(long ttlSeconds) {
            next.succeed(System.nanoTime());
            next = timesOf(Client.LEASE).add(System.nanoTime() + LEASE_TTL.toNanos() / 3);
        }

        @Override
        public void onLost(StoreException cause) {
            losses.add("the lease");
        }
    }
}
