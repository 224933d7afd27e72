package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.recording.Recording;
import io.leme.bench.verify.store.LeaseFact.Kind;
import io.leme.bench.verify.store.RoamingCaller.TimedCall;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.lock.UnlockRequest;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrantResponse;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/// Uses one lease after the other: for keys, or for the lock. Each is revoked or left to expire.
record LeaseClient(RoamingCaller caller, Recording recording, RandomGenerator random) {
    /// The shortest that etcd grants with its default election timeout.
    private static final Duration TIME_TO_LIVE = Duration.ofSeconds(2);

    private static final int KEYS = 16;
    private static final int MAX_STEPS = 12;
    private static final Duration STEP = Duration.ofMillis(150);
    private static final Duration HOLDING = Duration.ofMillis(20);

    /// The others wait for the whole time to live of a lock that is abandoned.
    private static final int LOCKS_FOR_ONE_ABANDONED = 30;

    void holdKeys() {
        grant().ifPresent(this::attachKeys);
    }

    void holdLock() {
        grant().ifPresent(this::lock);
        caller.pause(STEP);
    }

    /// Attaches keys, also those of other leases, and renews: early, or just when the time is up.
    private void attachKeys(long lease) {
        for (int left = random.nextInt(1, MAX_STEPS); left > 0; left--) {
            RequestOp.Builder put = put(KeyLayout.LEASED + random.nextInt(KEYS));
            put.getRequestPutBuilder().setLease(lease);
            KvCall call = caller.send(Transactions.of(put));
            noteIfGone(lease, call.outcome(), call.returned());
            renew(lease);
            if (random.nextInt(MAX_STEPS) == 0) {
                LockSupport.parkNanos(TIME_TO_LIVE.minus(STEP).toNanos());
                renew(lease);
            }
        }
        if (random.nextInt(3) == 0) {
            revoke(lease, System.nanoTime());
        }
    }

    /// Takes the lock, and writes the guarded key twice if it still has the lock.
    private void lock(long lease) {
        var request = LockRequest.newBuilder().setName(KeyLayout.bytes(KeyLayout.LOCK));
        var locking = caller.call(LockGrpc.getLockMethod(), request.setLease(lease).build());
        noteIfGone(lease, locking.outcome(), locking.returned());
        if (!locking.outcome().isAnswered()) {
            revoke(lease, locking.invoked());
            return;
        }
        ByteString key = locking.outcome().value().orElseThrow().getKey();
        writeGuarded(key);
        caller.pause(HOLDING);
        writeGuarded(key);
        if (random.nextInt(LOCKS_FOR_ONE_ABANDONED) > 0) {
            recording.add(new LeaseFact(lease, Kind.RELEASED, System.nanoTime()));
            var unlock = UnlockRequest.newBuilder().setKey(key).build();
            var _ = caller.call(LockGrpc.getUnlockMethod(), unlock);
        }
    }

    private void writeGuarded(ByteString lockKey) {
        var txn = TxnRequest.newBuilder().addSuccess(put(KeyLayout.GUARDED));
        txn.addCompareBuilder()
                .setKey(lockKey)
                .setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.GREATER)
                .setCreateRevision(0);
        var _ = caller.send(txn.build());
    }

    private RequestOp.Builder put(String key) {
        return Transactions.put(KeyLayout.bytes(key), recording.round().uniqueValue());
    }

    Optional<Long> grant() {
        var request = LeaseGrantRequest.newBuilder().setTTL(TIME_TO_LIVE.toSeconds()).build();
        var call = caller.call(LeaseGrpc.getLeaseGrantMethod(), request);
        Optional<LeaseGrantResponse> granted = call.outcome().value();
        granted.ifPresent(lease -> {
            recording.add(new LeaseFact(lease.getID(), Kind.GRANTED, call.returned()));
            notePromise(lease.getID(), call, lease.getTTL());
        });
        return granted.map(LeaseGrantResponse::getID);
    }

    void renew(long lease) {
        caller.pause(STEP);
        var request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        var call = caller.call(LeaseGrpc.getLeaseKeepAliveMethod(), request);
        long seconds = call.outcome().value().map(LeaseKeepAliveResponse::getTTL).orElse(0L);
        if (seconds > 0) {
            notePromise(lease, call, seconds);
        } else if (call.outcome().isAnswered()) {
            recording.add(new LeaseFact(lease, Kind.GONE, call.returned()));
        }
    }

    /// @param released from when on the lease or its lock may end
    void revoke(long lease, long released) {
        recording.add(new LeaseFact(lease, Kind.RELEASED, released));
        var request = LeaseRevokeRequest.newBuilder().setID(lease).build();
        var call = caller.call(LeaseGrpc.getLeaseRevokeMethod(), request);
        call.outcome()
                .value()
                .map(revoked -> revoked.getHeader().getRevision())
                .map(revision -> new LeaseFact(lease, Kind.REVOKED, released, revision))
                .ifPresent(recording::add);
    }

    private void notePromise(long lease, TimedCall<?> call, long seconds) {
        long until = call.invoked() + Duration.ofSeconds(seconds).toNanos();
        recording.add(new LeaseFact(lease, Kind.PROMISED, until));
    }

    private void noteIfGone(long lease, CallOutcome<?> outcome, long returned) {
        if (outcome.failedWith("lease not found")) {
            recording.add(new LeaseFact(lease, Kind.GONE, returned));
        }
    }
}
