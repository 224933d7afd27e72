package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.ClientThreads;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.recording.RecordedHistory.Compaction;
import io.leme.bench.verify.recording.Recording;
import io.leme.bench.verify.store.RoamingCaller.TimedCall;
import io.leme.common.lifecycle.Waiting.BlockingStep;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.testbed.cluster.LocalMember;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.KVGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Runs the clients of keys, leases, locks and watches, on a store or on a namespace.
public final class KeyTraffic {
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

    private final Recording recording;
    private final RoundContext round;
    private final ClientThreads clients;

    /// Starts the clients.
    ///
    /// @param rate the most requests for keys in a second
    public KeyTraffic(Recording recording, int rate) {
        this.recording = recording;
        this.round = recording.round();
        this.clients = round.newClients();
        start(kvClients(rate), () -> kvClient(caller()));
        start(scaled(LEASE_CLIENTS, rate), () -> leaseClient()::holdKeys);
        start(scaled(LOCK_CLIENTS, rate), () -> leaseClient()::holdLock);
        start(scaled(WATCH_CLIENTS, rate), () -> watchClient()::watchOnOneStream);
    }

    /// Starts the clients of a store, of which one compacts it.
    static KeyTraffic onStore(Recording store) {
        var traffic = new KeyTraffic(store, store.round().plan().rate());
        traffic.compact(store, List.of(store));
        return traffic;
    }

    Recording recording() {
        return recording;
    }

    private static int scaled(int clients, int rate) {
        return Math.clamp((long) clients * rate / RATE_OF_ALL_CLIENTS, 2, clients);
    }

    private void start(int count, Supplier<BlockingStep> client) {
        for (int i = 0; i < count; i++) {
            clients.repeat(client.get());
        }
    }

    private RoamingCaller caller() {
        return new RoamingCaller(recording::servers, recording);
    }

    private LeaseClient leaseClient() {
        return new LeaseClient(caller(), recording, round.newRandom());
    }

    private WatchClient watchClient() {
        return new WatchClient(caller(), recording, round.newRandom(), clients::isStopped);
    }

    private static int kvClients(int rate) {
        return Math.ceilDiv(rate, (int) Duration.ofSeconds(1).dividedBy(KV_PAUSE));
    }

    private BlockingStep kvClient(RoamingCaller caller) {
        var requests = new RandomKvRequests(recording, round.newRandom());
        return () -> {
            KvCall call = caller.send(requests.next());
            call.outcome().value().ifPresent(requests::learn);
            if (call.returned() - call.invoked() < KV_PAUSE.toNanos()) {
                caller.pause(KV_PAUSE.minusNanos(call.returned() - call.invoked()));
            }
        };
    }

    /// Adds the clients that only a namespace has: those of REST, of an election, and those that
    /// give up calls.
    ///
    /// @param rest the REST API of each of its gateways
    /// @param rate the most requests for keys in a second
    public void addGatewayClients(Map<GrpcEndpoint, RestEndpoint> rest, int rate) {
        Supplier<RoamingCaller> overRest =
                () -> new RoamingCaller(recording::servers, recording, rest);
        start(kvClients(rate), () -> kvClient(overRest.get()));
        clients.repeat(new LeaseClient(overRest.get(), recording, round.newRandom())::holdKeys);
        clients.repeat(new LeaseClient(overRest.get(), recording, round.newRandom())::holdLock);
        for (RestEndpoint gateway : rest.values()) {
            WatchClient watcher = watchClient();
            clients.repeat(() -> watcher.watchOverRest(gateway));
        }
        for (Supplier<RoamingCaller> api :
                List.<Supplier<RoamingCaller>>of(this::caller, overRest)) {
            ByteString key = KeyLayout.bytes(KeyLayout.IMPATIENT + round.uniqueValue());
            clients.repeat(KV_PAUSE, new ImpatientWriter(api.get(), recording, key)::write);
            clients.repeat(KV_PAUSE, candidate(api.get())::holdMutex);
            clients.repeat(KV_PAUSE, candidate(caller())::lead);
            clients.repeat(KV_PAUSE.multipliedBy(2), candidate(api.get())::ask);
        }
        clients.repeat(KV_PAUSE, candidate(caller())::observe);
    }

    private CandidateClient candidate(RoamingCaller caller) {
        var leases = new LeaseClient(caller, recording, round.newRandom());
        return new CandidateClient(caller, leases, recording, round.newRandom());
    }

    /// Adds clients that have stayed at the source. They only write, because a fenced source serves
    /// stale reads.
    void writeDirectly(Supplier<List<LocalMember>> source) {
        for (int i = 0; i < DIRECT_CLIENTS; i++) {
            var caller = new RoamingCaller(Recording.endpoints(source), recording);
            clients.repeat(KV_PAUSE, caller::writeDirectly);
        }
    }

    /// Adds a client that compacts the store, but only revisions that it and the recordings have.
    public void compact(Recording store, List<Recording> recordings) {
        var caller = new RoamingCaller(store::servers, recording);
        RandomGenerator random = round.newRandom();
        clients.repeat(COMPACTION_INTERVAL, () -> compactOnce(caller, store, recordings, random));
    }

    private void compactOnce(
            RoamingCaller caller, Recording store, List<Recording> all, RandomGenerator random) {
        LongStream each = all.stream().mapToLong(Recording::recordedRevision);
        long recorded = each.reduce(store.recordedRevision(), Math::min);
        long revision = recorded - random.nextInt(MAX_REVISIONS_KEPT);
        if (revision > recording.baseRevision()) {
            var request = CompactionRequest.newBuilder().setRevision(revision);
            request.setPhysical(random.nextBoolean());
            TimedCall<?> call = caller.call(KVGrpc.getCompactMethod(), request.build());
            var sent = new Compaction(revision, call.invoked(), call.outcome().isAnswered());
            all.forEach(its -> its.add(sent));
        }
    }

    /// Whether a write and a linearizable read have succeeded that were sent after this time.
    public boolean servedSince(long nanos) {
        return served(nanos).anyMatch(KvCall::beganWithPut)
                && served(nanos).anyMatch(KvCall::isLinearizableRange);
    }

    private Stream<KvCall> served(long nanos) {
        Stream<KvCall> calls = recording.since(nanos, KvCall.class);
        return calls.filter(call -> call.invoked() - nanos > 0 && call.outcome().isAnswered());
    }

    /// Lets each client finish what it does.
    public void stop() throws InterruptedException {
        clients.stop();
    }
}
