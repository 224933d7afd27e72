package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.lock.LockResponse;
import io.leme.wire.lock.UnlockRequest;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Uses one lease after the other: for keys, or for the lock. Each is revoked or left to expire.
record LeaseClient(RoamingCaller caller, Recording recording, RandomGenerator random) {
    private static final int KEYS = 16;
    private static final int MAX_STEPS = 12;
    private static final Duration STEP = Duration.ofMillis(150);
    private static final Duration HOLDING = Duration.ofMillis(20);

    /// The others wait for the whole time to live of a lock that is abandoned.
    private static final int LOCKS_FOR_ONE_ABANDONED = 30;

    /// Attaches keys, also those of other leases, and renews: early, or just when the time is up.
    void holdKeys() {
        withLease(lease -> {
            for (int left = random.nextInt(1, MAX_STEPS); left > 0; left--) {
                lease.noteOutcome(
                        caller.send(
                                Transactions.of(
                                        put(KeyLayout.LEASED + random.nextInt(KEYS), lease.id()))));
                caller.pause(STEP);
                lease.renew();
                if (random.nextInt(MAX_STEPS) == 0) {
                    LockSupport.parkNanos(HeldLease.TIME_TO_LIVE.minus(STEP).toNanos());
                    caller.pause(STEP);
                    lease.renew();
                }
            }
            if (random.nextInt(3) == 0) {
                lease.revoke();
            }
        });
    }

    /// Takes the lock, and writes the guarded key twice if it still has the lock.
    void holdLock() {
        withLease(lease -> {
            var request =
                    LockRequest.newBuilder()
                            .setName(KeyLayout.bytes(KeyLayout.LOCK))
                            .setLease(lease.id());
            Call<?, LockResponse> locking = caller.call(LockGrpc.getLockMethod(), request.build());
            lease.noteOutcome(locking);
            Optional<ByteString> key = locking.outcome().value().map(LockResponse::getKey);
            if (key.isEmpty()) {
                lease.release(locking.invoked());
                lease.revoke();
                return;
            }
            writeGuarded(key.get());
            caller.pause(HOLDING);
            writeGuarded(key.get());
            if (random.nextInt(LOCKS_FOR_ONE_ABANDONED) > 0) {
                lease.release(System.nanoTime());
                var _ =
                        caller.call(
                                LockGrpc.getUnlockMethod(),
                                UnlockRequest.newBuilder().setKey(key.get()).build());
            }
        });
        caller.pause(STEP);
    }

    private void writeGuarded(ByteString lockKey) {
        var exists =
                Compare.newBuilder()
                        .setKey(lockKey)
                        .setTarget(Compare.CompareTarget.CREATE)
                        .setResult(Compare.CompareResult.GREATER)
                        .setCreateRevision(0);
        var _ =
                caller.send(
                        TxnRequest.newBuilder()
                                .addCompare(exists)
                                .addSuccess(put(KeyLayout.GUARDED, 0))
                                .build());
    }

    private RequestOp.Builder put(String key, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(
                        PutRequest.newBuilder()
                                .setKey(KeyLayout.bytes(key))
                                .setValue(KeyLayout.bytes(recording.uniqueValue()))
                                .setLease(lease));
    }

    private void withLease(Consumer<HeldLease> use) {
        HeldLease.grant(caller, recording)
                .ifPresent(granted -> {
                    try (HeldLease lease = granted) {
                        use.accept(lease);
                    }
                });
    }
}
