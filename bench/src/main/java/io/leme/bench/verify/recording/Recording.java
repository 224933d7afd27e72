package io.leme.bench.verify.recording;

import io.grpc.StatusException;
import io.leme.bench.verify.ClientThreads;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.MessageText;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.RoundReport.InjectedAnomaly;
import io.leme.bench.verify.recording.RecordedHistory.Checks;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.machinery.clock.WaitLimit;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.load.Polling;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Collects the history of a store, or of one namespace of it, while the clients run.
///
/// It records the events of every revision by a watch of all keys, which it resumes at another
/// server whenever its server is quiet. The checks compare each of these revisions with the request
/// that made it, so they do not trust this watch.
///
/// Thread-safe.
public final class Recording {
    private static final Duration QUIET = Duration.ofMillis(400);

    /// A gateway that lags asks the store several times before the first event of a watch.
    private static final Duration LONGEST_START = Duration.ofSeconds(6);

    private final RoundContext round;
    private final String namespace;
    private final Supplier<List<GrpcEndpoint>> servers;
    private final RangeResponse base;
    private final ClientThreads watcher;
    private final Deque<Timed> observations = new ConcurrentLinkedDeque<>();
    private final AtomicLong seenRevision = new AtomicLong();
    private volatile long recordedRevision;

    /// How long the watcher waits for each response until its first event.
    private Duration patience = QUIET;

    private record Timed(long nanos, Record observation) {}

    /// Reads the keys with which the history begins, and starts the watch.
    ///
    /// @param namespace empty for a whole store
    /// @param servers the members that clients use at present, or the gateways of the namespace
    public Recording(RoundContext round, String namespace, Supplier<List<GrpcEndpoint>> servers)
            throws IOException, InterruptedException {
        this.round = round;
        this.namespace = namespace;
        this.servers = servers;
        this.base = readAll();
        this.recordedRevision = baseRevision();
        this.watcher = round.newClients();
        see(baseRevision());
        RandomGenerator random = round.newRandom();
        watcher.repeat(() -> follow(RoundContext.any(servers.get(), random)));
    }

    /// @param members those that clients use at present
    public static Recording ofStore(RoundContext round, Supplier<List<LocalMember>> members)
            throws IOException, InterruptedException {
        return new Recording(round, "", endpoints(members));
    }

    public static Supplier<List<GrpcEndpoint>> endpoints(Supplier<List<LocalMember>> members) {
        return () -> members.get().stream().map(LocalMember::endpoint).toList();
    }

    /// Tries for the bound, because a gateway may not know the right of the user yet.
    private RangeResponse readAll() throws IOException, InterruptedException {
        Duration bound = round.plan().bound();
        GrpcEndpoint server = servers.get().getFirst();
        String failure = server + " answers no read: ";
        RangeRequest all = KeySpan.ALL.range().build();
        for (var limit = new WaitLimit(bound); ; Thread.sleep(Polling.NORMAL)) {
            var outcome = server.call(KVGrpc.getRangeMethod(), all, bound);
            if (outcome.isAnswered() || limit.isOver()) {
                return outcome.value().orElseThrow(() -> new IOException(failure + outcome));
            }
        }
    }

    private void follow(GrpcEndpoint server) throws InterruptedException {
        long from = recordedRevision;
        try (var stream = new MemberWatchStream(server, _ -> {})) {
            var all = KeySpan.ALL.watch().setStartRevision(recordedRevision + 1);
            stream.create(all.build(), QUIET);
            for (var next = stream.receive(patience);
                    next.isPresent() && !watcher.isStopped() && servers.get().contains(server);
                    next = stream.receive(recordedRevision == from ? patience : QUIET)) {
                // Clients compact only what is recorded.
                if (!addCommits(next.get()) || next.get().getCompactRevision() > 0) {
                    String text = "after revision %d, a watch of all keys at %s got {%s}";
                    round.addViolation(
                            Guarantee.WATCHES, text, recordedRevision, server, next.get());
                    watcher.interrupt();
                }
            }
            if (recordedRevision > from) {
                patience = QUIET;
            } else if (isOfNamespace() && patience.compareTo(LONGEST_START) < 0) {
                patience = patience.multipliedBy(2);
            }
        } catch (StatusException ended) {
            Thread.sleep(QUIET.dividedBy(10));
        }
    }

    /// @return false if a revision is out of order. Only a namespace may skip revisions.
    private boolean addCommits(WatchResponse response) {
        long now = System.nanoTime();
        Map<Long, List<Event>> revisions = new LinkedHashMap<>();
        for (Event event : response.getEventsList()) {
            long revision = event.getKv().getModRevision();
            revisions.computeIfAbsent(revision, _ -> new ArrayList<>()).add(event);
        }
        for (long revision : revisions.keySet()) {
            if (isOfNamespace() ? revision <= recordedRevision : revision != recordedRevision + 1) {
                return false;
            }
            for (long next = recordedRevision + 1; next <= revision; next++) {
                add(new Commit(next, revisions.getOrDefault(next, List.of()), now));
            }
            recordedRevision = revision;
        }
        return true;
    }

    public RoundContext round() {
        return round;
    }

    public List<GrpcEndpoint> servers() {
        return servers.get();
    }

    public String namespace() {
        return namespace;
    }

    public boolean isOfNamespace() {
        return !namespace.isEmpty();
    }

    public synchronized void add(Record observation) {
        observations.add(new Timed(System.nanoTime(), observation));
    }

    /// The observations of one type that were recorded after a time, the newest first.
    public <T extends Record> Stream<T> since(long nanos, Class<T> type) {
        return observations.reversed().stream()
                .takeWhile(each -> each.nanos - nanos > 0)
                .map(Timed::observation)
                .filter(type::isInstance)
                .map(type::cast);
    }

    /// All observations of one type, the newest first.
    public <T extends Record> Stream<T> all(Class<T> type) {
        return since(round.latencies().startNanos(), type);
    }

    public RangeResponse base() {
        return base;
    }

    public long baseRevision() {
        return base.getHeader().getRevision();
    }

    /// The last revision whose events are recorded.
    public long recordedRevision() {
        return recordedRevision;
    }

    /// Notes the revision of a response.
    public void see(long revision) {
        seenRevision.accumulateAndGet(revision, Math::max);
    }

    /// The highest revision of any response.
    public long seenRevision() {
        return seenRevision.get();
    }

    /// Whether the events of all revisions that clients have seen are recorded.
    public boolean isComplete() {
        return recordedRevision >= seenRevision();
    }

    /// Waits until the present revision of the store is recorded.
    public void catchUp() throws IOException, InterruptedException {
        see(readAll().getHeader().getRevision());
        if (!Polling.until(round.plan().bound(), this::isComplete)) {
            round.addViolation(Guarantee.WATCHES, "no watch reaches revision %d", seenRevision());
        }
    }

    /// Ends the watch, and reports the violations of the history. A round with violations gets the
    /// history as a file. In any other, the anomalies test the checks.
    public RecordedHistory check(Checks checks, List<Anomaly> anomalies) throws IOException {
        watcher.interrupt();
        // A cluster that has stopped serving may have left the last revisions unrecorded.
        boolean checkable = !round.hasViolations() || isComplete();
        var history =
                new RecordedHistory(base, observations.stream().map(Timed::observation).toList());
        if (checkable) {
            checks.violations(history).forEach(round::add);
        }
        if (round.hasViolations()) {
            write((isOfNamespace() ? namespace : "history") + ".log");
            return history;
        }
        for (Anomaly anomaly : anomalies) {
            String name = anomaly.name() + (isOfNamespace() ? " in " + namespace : "");
            anomaly.isDetected(history, checks, round.newRandom())
                    .ifPresent(detected -> round.add(new InjectedAnomaly(name, detected)));
        }
        return history;
    }

    /// Writes a line for each observation, with the second at which it was recorded.
    private void write(String file) throws IOException {
        try (Writer out = Files.newBufferedWriter(round.plan().directory().resolve(file))) {
            for (Timed each : observations) {
                if (!(each.observation instanceof Commit gap && gap.events().isEmpty())) {
                    double seconds = (each.nanos - round.latencies().startNanos()) / 1e9;
                    out.write(MessageText.format("%.4f %s%n", seconds, each.observation));
                }
            }
        }
    }
}
