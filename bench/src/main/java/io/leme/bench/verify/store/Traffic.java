package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.ClientThreads;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.testbed.cluster.LocalMember;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.CompactionResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Runs all clients of a round on a store, or on a namespace.
final class Traffic implements AutoCloseable {
    /// Many clients share the rate, because most of them wait for a member that is paused or cut
    /// off.
    private static final Duration KV_PAUSE = Duration.ofMillis(100);

    private static final int LEASE_CLIENTS = 6;
    private static final int LOCK_CLIENTS = 3;
    private static final int WATCH_CLIENTS = 4;
    private static final int DIRECT_CLIENTS = 2;

    /// Below this rate there are fewer clients of leases, locks and watches, which would otherwise
    /// be most of the load.
    private static final int RATE_OF_ALL_CLIENTS = 300;

    private static final Duration COMPACTION_INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_REVISIONS_KEPT = 1500;

    private final Supplier<List<GrpcEndpoint>> members;
    private final Recording recording;
    private final SplittableRandom seeds;
    private final ClientThreads clients;
    private final ClientThreads recorder;

    /// Starts the clients.
    ///
    /// @param rate the most requests for keys in a second
    Traffic(
            Supplier<List<GrpcEndpoint>> members,
            Recording recording,
            int rate,
            SplittableRandom seeds) {
        this.members = members;
        this.recording = recording;
        this.seeds = seeds;
        this.clients = new ClientThreads(recording);
        this.recorder = new ClientThreads(recording);
        recorder.repeat(new CommitRecorder(caller(), recording)::followOneMember);
        start(Math.ceilDiv(rate, (int) Duration.ofSeconds(1).dividedBy(KV_PAUSE)), this::kvClient);
        start(
                scaled(LEASE_CLIENTS, rate),
                () -> new LeaseClient(caller(), recording, seeds.split())::holdKeys);
        start(
                scaled(LOCK_CLIENTS, rate),
                () -> new LeaseClient(caller(), recording, seeds.split())::holdLock);
        start(
                scaled(WATCH_CLIENTS, rate),
                () ->
                        new WatchClient(caller(), recording, seeds.split(), clients::isStopped)
                                ::watchOnOneStream);
    }

    /// Starts the clients of a store, of which one compacts it.
    static Traffic onStore(
            Supplier<List<LocalMember>> members,
            Recording recording,
            int rate,
            SplittableRandom seeds) {
        var traffic = new Traffic(endpoints(members), recording, rate, seeds);
        traffic.compact(traffic.members, List.of(recording), () -> Long.MAX_VALUE);
        return traffic;
    }

    static Supplier<List<GrpcEndpoint>> endpoints(Supplier<List<LocalMember>> members) {
        return () -> members.get().stream().map(LocalMember::endpoint).toList();
    }

    /// Adds clients that have stayed at the source. They only write, because a fenced source serves
    /// stale reads.
    void writeDirectly(Supplier<List<LocalMember>> source) {
        for (int i = 0; i < DIRECT_CLIENTS; i++) {
            var caller = new RoamingCaller(endpoints(source), recording, seeds.split());
            clients.repeat(() -> {
                var _ = caller.send(directWrite(recording));
                caller.pause(KV_PAUSE);
            });
        }
    }

    /// Begins with a read, so that [Recording#servedSince] does not take it for service by the
    /// standby.
    static TxnRequest directWrite(Recording recording) {
        ByteString key = KeyLayout.bytes(KeyLayout.DIRECT);
        var txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestRangeBuilder().setKey(key);
        txn.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(key)
                .setValue(KeyLayout.bytes(recording.uniqueValue()));
        return txn.build();
    }

    private ClientThreads.Step kvClient() {
        RoamingCaller caller = caller();
        var requests = new RandomKvRequests(recording, seeds.split());
        return () -> {
            Call<TxnRequest, TxnResponse> call = caller.send(requests.next());
            call.outcome().value().ifPresent(requests::learn);
            if (call.returned() - call.invoked() < KV_PAUSE.toNanos()) {
                caller.pause(KV_PAUSE.minusNanos(call.returned() - call.invoked()));
            }
        };
    }

    /// Adds a client that compacts only revisions that all recordings have.
    ///
    /// @param limit of the revisions, besides
    void compact(
            Supplier<List<GrpcEndpoint>> store, List<Recording> recordings, LongSupplier limit) {
        var caller = new RoamingCaller(store, recording, seeds.split());
        RandomGenerator random = seeds.split();
        clients.repeat(() -> {
            caller.pause(COMPACTION_INTERVAL);
            long recorded =
                    recordings.stream()
                            .mapToLong(Recording::recordedRevision)
                            .reduce(limit.getAsLong(), Math::min);
            long revision = recorded - random.nextInt(MAX_REVISIONS_KEPT);
            if (revision > recording.baseRevision() && !clients.isStopped()) {
                var request =
                        CompactionRequest.newBuilder()
                                .setRevision(revision)
                                .setPhysical(random.nextBoolean());
                Call<?, CompactionResponse> call =
                        caller.call(KVGrpc.getCompactMethod(), request.build());
                var compaction =
                        new Call<>(
                                call.member(),
                                call.invoked(),
                                call.returned(),
                                revision,
                                call.outcome());
                recordings.forEach(each -> each.addCompaction(compaction));
            }
        });
    }

    private static int scaled(int clients, int rate) {
        return Math.clamp((long) clients * rate / RATE_OF_ALL_CLIENTS, 2, clients);
    }

    private RoamingCaller caller() {
        return new RoamingCaller(members, recording, seeds.split());
    }

    private void start(int count, Supplier<ClientThreads.Step> client) {
        for (int i = 0; i < count; i++) {
            clients.repeat(client.get());
        }
    }

    /// Lets each client finish what it does. Revisions are recorded until [#close].
    void stop() throws InterruptedException {
        clients.stop();
    }

    @Override
    public void close() {
        clients.interrupt();
        recorder.interrupt();
    }
}
