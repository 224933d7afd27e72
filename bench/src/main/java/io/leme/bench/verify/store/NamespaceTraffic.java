package io.leme.bench.verify.store;

import io.leme.bench.verify.InjectedAnomaly;
import io.leme.bench.verify.RoundRecorder;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.load.Polling;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Runs the clients and checks of a store on the keys of one namespace, through gateways. Its
/// history has no events in the revisions that objects, leases and other namespaces have made.
public final class NamespaceTraffic implements AutoCloseable {
    private final String namespace;
    private final List<GrpcEndpoint> gateways;
    private final Duration bound;
    private final SplittableRandom random;
    private final Recording recording;
    private final Traffic traffic;

    /// Starts the clients, as soon as they have the right to read.
    ///
    /// @param round gets the latencies and violations
    /// @param rate the most requests for keys in a second
    /// @param bound within which a gateway without faults has to serve
    public NamespaceTraffic(
            String namespace,
            List<GrpcEndpoint> gateways,
            RoundRecorder round,
            int rate,
            Duration bound,
            SplittableRandom random)
            throws IOException, InterruptedException {
        this.namespace = namespace;
        this.gateways = List.copyOf(gateways);
        this.bound = bound;
        this.random = random;
        this.recording = new Recording(firstRead(gateways.getFirst(), bound), round);
        this.traffic = new Traffic(() -> this.gateways, recording, rate, random.split());
    }

    private static RangeResponse firstRead(GrpcEndpoint gateway, Duration bound)
            throws IOException, InterruptedException {
        var last = new AtomicReference<CallOutcome<RangeResponse>>();
        var all = KeyLayout.everything().build();
        Polling.until(
                bound,
                () ->
                        last.updateAndGet(_ -> gateway.call(KVGrpc.getRangeMethod(), all, bound))
                                .isAnswered());
        return Objects.requireNonNull(last.get())
                .value()
                .orElseThrow(() ->
                        new IOException(
                                "the first read at %s has failed: %s".formatted(gateway, last)));
    }

    /// Has the store compacted from time to time, which no user of a namespace may do.
    ///
    /// @param others the revision up to which other recorders have read the store
    public static void compact(
            List<NamespaceTraffic> all, Supplier<List<LocalMember>> members, LongSupplier others) {
        List<Recording> recordings = all.stream().map(each -> each.recording).toList();
        all.getFirst().traffic.compact(Traffic.endpoints(members), recordings, others);
    }

    /// Whether a write and a linearizable read have succeeded that were sent after this time.
    public boolean servedSince(long nanos) {
        return recording.servedSince(nanos);
    }

    /// Lets each client finish what it does.
    public void stop() throws InterruptedException {
        traffic.stop();
    }

    /// After the faults and clients, requires that each gateway serves and that all leases expire,
    /// and records the revisions up to then.
    public void finish() throws IOException, InterruptedException {
        for (GrpcEndpoint gateway : gateways) {
            var caller = new RoamingCaller(() -> List.of(gateway), recording, random);
            require(
                    Guarantee.LEASES,
                    gateway + " does not serve, or keeps leases that nobody renews",
                    () -> FinalStateCheck.hasNoLeases(gateway) && hasNoLeasedKeys(caller));
            // Only an event tells the recorder that none is missing before it.
            require(
                    Guarantee.LIVENESS,
                    gateway + " takes no write after the last fault",
                    () -> caller.send(Traffic.directWrite(recording)).outcome().isAnswered());
        }
        require(
                Guarantee.WATCHES,
                "the last write of " + namespace + " reaches no watch",
                recording::isComplete);
    }

    /// The read is recorded, so the checks also compare it with the history.
    private static boolean hasNoLeasedKeys(RoamingCaller caller) {
        TxnRequest all =
                Transactions.of(RequestOp.newBuilder().setRequestRange(KeyLayout.everything()));
        return caller.send(all)
                .outcome()
                .value()
                .filter(read ->
                        read.getResponses(0).getResponseRange().getKvsList().stream()
                                .allMatch(kv -> kv.getLease() == 0))
                .isPresent();
    }

    private void require(
            Guarantee guarantee, String otherwise, Polling.Condition<IOException> condition)
            throws IOException, InterruptedException {
        if (!recording.hasViolations() && !Polling.until(bound, condition)) {
            recording.add(guarantee.broken(System.nanoTime(), otherwise));
        }
    }

    /// Records the violations of the history, and writes it to the directory if there are any.
    public void check(Path directory) throws IOException {
        var _ =
                StoreRound.check(
                        recording, _ -> Optional.empty(), directory.resolve(namespace + ".log"));
    }

    /// Tests the checks on copies of the history.
    public List<InjectedAnomaly> injectAnomalies() {
        return StoreAnomaly.injectAll(recording.history(), random).stream()
                .map(each -> new InjectedAnomaly(each.name() + " in " + namespace, each.detected()))
                .toList();
    }

    /// The amount of data that the checks cover.
    public String describe() {
        History history = recording.history();
        return "%s: %d revisions, %d watches, %d leases, %d writes under the lock"
                .formatted(
                        namespace,
                        history.changes().size(),
                        history.watches().size(),
                        history.leases().size(),
                        new LockCheck(history, new RecordedKeySpace(history))
                                .guardedWrites()
                                .size());
    }

    @Override
    public void close() {
        traffic.close();
    }
}
