package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.leme.bench.verify.recording.Recording;
import io.leme.bench.verify.store.LeaseFact.Kind;
import io.leme.bench.verify.store.TenureCheck.Sighting;
import io.leme.bench.verify.store.TenureCheck.Tenure;
import io.leme.wire.election.CampaignRequest;
import io.leme.wire.election.CampaignResponse;
import io.leme.wire.election.ElectionGrpc;
import io.leme.wire.election.LeaderKey;
import io.leme.wire.election.LeaderRequest;
import io.leme.wire.election.LeaderResponse;
import io.leme.wire.election.ProclaimRequest;
import io.leme.wire.election.ResignRequest;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.lock.LockResponse;
import io.leme.wire.lock.UnlockRequest;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Competes for a lock or for leadership. It gives up many of its calls, and repeats them with the
/// same lease, often at another gateway.
record CandidateClient(
        RoamingCaller caller, LeaseClient leases, Recording recording, RandomGenerator random) {
    private static final int MAX_ATTEMPTS = 4;

    /// Long enough for a gateway that lags to clean up after a call that was given up.
    private static final Duration HOLDING = Duration.ofMillis(100);

    private static final Duration OBSERVING = Duration.ofSeconds(2);
    private static final ByteString MUTEX = KeyLayout.bytes(KeyLayout.MUTEX);
    private static final ByteString ELECTION = KeyLayout.bytes(KeyLayout.ELECTION);

    void holdMutex() {
        leases.grant()
                .ifPresent(lease -> {
                    var request = LockRequest.newBuilder().setName(MUTEX).setLease(lease).build();
                    attempt(lease, LockGrpc.getLockMethod(), request)
                            .ifPresent(held -> hold(lease, held));
                    leases.revoke(lease, System.nanoTime());
                });
    }

    private void hold(long lease, LockResponse held) {
        long revision = held.getHeader().getRevision();
        recording.add(
                new Tenure(held.getKey(), lease, revision, caller.isRest(), System.nanoTime()));
        recording.see(revision);
        caller.pause(HOLDING);
        recording.add(new LeaseFact(lease, Kind.RELEASED, System.nanoTime()));
        var _ =
                caller.call(
                        LockGrpc.getUnlockMethod(),
                        UnlockRequest.newBuilder().setKey(held.getKey()).build());
    }

    void lead() {
        leases.grant()
                .ifPresent(lease -> {
                    var request =
                            CampaignRequest.newBuilder()
                                    .setName(ELECTION)
                                    .setLease(lease)
                                    .setValue(uniqueValue())
                                    .build();
                    attempt(lease, ElectionGrpc.getCampaignMethod(), request)
                            .map(CampaignResponse::getLeader)
                            .ifPresent(this::reign);
                    leases.revoke(lease, System.nanoTime());
                });
    }

    private void reign(LeaderKey leader) {
        recording.add(
                new Tenure(
                        leader.getKey(),
                        leader.getLease(),
                        leader.getRev(),
                        true,
                        System.nanoTime()));
        recording.see(leader.getRev());
        ByteString value = uniqueValue();
        var proclaim = ProclaimRequest.newBuilder().setLeader(leader).setValue(value).build();
        var call = caller.call(ElectionGrpc.getProclaimMethod(), proclaim);
        if (call.outcome().isAnswered()) {
            recording.add(new Sighting(leader.getKey(), leader.getRev(), value, call.invoked(), 0));
        }
        caller.pause(HOLDING);
        recording.add(new LeaseFact(leader.getLease(), Kind.RELEASED, System.nanoTime()));
        var _ =
                caller.call(
                        ElectionGrpc.getResignMethod(),
                        ResignRequest.newBuilder().setLeader(leader).build());
    }

    /// The last attempt is patient, so that some succeed on an overloaded machine.
    private <Q, R> Optional<R> attempt(long lease, MethodDescriptor<Q, R> method, Q request) {
        for (int left = random.nextInt(MAX_ATTEMPTS); left > 0; left--) {
            Optional<R> held =
                    caller.impatiently(() -> caller.call(method, request)).outcome().value();
            if (held.isPresent()) {
                return held;
            }
            leases.renew(lease);
        }
        return caller.call(method, request).outcome().value();
    }

    /// Asks who leads, or who holds the lock.
    void ask() {
        var request = LeaderRequest.newBuilder().setName(random.nextBoolean() ? ELECTION : MUTEX);
        var call = caller.call(ElectionGrpc.getLeaderMethod(), request.build());
        call.outcome().value().ifPresent(leader -> see(leader.getKv(), call.invoked(), 0));
    }

    void observe() {
        long invoked = System.nanoTime();
        long token = 0;
        var request = LeaderRequest.newBuilder().setName(ELECTION).build();
        var stub =
                ElectionGrpc.newBlockingStub(caller.anyMember().channel())
                        .withDeadlineAfter(OBSERVING);
        try {
            for (Iterator<LeaderResponse> leaders = stub.observe(request); leaders.hasNext(); ) {
                KeyValue leader = leaders.next().getKv();
                see(leader, invoked, token);
                token = leader.getCreateRevision();
            }
        } catch (StatusRuntimeException _) {
            // It ends at its deadline, or by a fault.
        }
    }

    private void see(KeyValue leader, long invoked, long earlierToken) {
        recording.add(
                new Sighting(
                        leader.getKey(),
                        leader.getCreateRevision(),
                        leader.getValue(),
                        invoked,
                        earlierToken));
    }

    private ByteString uniqueValue() {
        return KeyLayout.bytes(recording.round().uniqueValue());
    }
}
