package io.leme.store.conformance.backup;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Member;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.TxnRequest;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Sends puts, deletions, transactions and leases to random members, until it is closed. A call may
/// fail, because members are killed.
final class MixedLoad implements AutoCloseable {
    private static final int CLIENTS = 6;
    private static final int KEYS = 200;
    private static final Duration CALL_BOUND = Duration.ofSeconds(5);

    /// Leaves the processors to the members. The clients still overlap.
    private static final long PAUSE_NANOS = 3_000_000;

    private final List<Member> members;
    private final AtomicLong answered = new AtomicLong();
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean closed;

    MixedLoad(List<Member> members, Random seeds) {
        this.members = members;
        for (int i = 0; i < CLIENTS; i++) {
            var random = new Random(seeds.nextLong());
            clients.execute(() -> {
                while (!closed) {
                    step(random);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            });
        }
    }

    private void step(Random random) {
        long lease = 1L + random.nextInt(5);
        switch (random.nextInt(12)) {
            case 0 -> send(random, KVGrpc.getDeleteRangeMethod(), deletion(random));
            case 1 ->
                    send(
                            random,
                            LeaseGrpc.getLeaseGrantMethod(),
                            LeaseGrantRequest.newBuilder().setID(lease).setTTL(1).build());
            // The last lease is left to expire.
            case 2 ->
                    send(
                            random,
                            LeaseGrpc.getLeaseRevokeMethod(),
                            LeaseRevokeRequest.newBuilder().setID(lease - 1).build());
            case 3, 4 ->
                    send(random, KVGrpc.getPutMethod(), put(random, "k").setLease(lease).build());
            case 5, 6 -> send(random, KVGrpc.getTxnMethod(), transaction(random));
            default -> send(random, KVGrpc.getPutMethod(), put(random, "k").build());
        }
    }

    private static TxnRequest transaction(Random random) {
        var txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(key(random, "k"))
                .setTarget(Compare.CompareTarget.VERSION)
                .setResult(Compare.CompareResult.LESS)
                .setVersion(2);
        txn.addSuccessBuilder().setRequestPut(put(random, "k"));
        txn.addSuccessBuilder().setRequestPut(put(random, "t"));
        txn.addFailureBuilder().setRequestDeleteRange(deletion(random));
        return txn.build();
    }

    /// Some values are large enough to be stored apart.
    private static PutRequest.Builder put(Random random, String prefix) {
        byte[] value = new byte[random.nextInt(20) == 0 ? 10_000 : random.nextInt(50)];
        random.nextBytes(value);
        return PutRequest.newBuilder()
                .setKey(key(random, prefix))
                .setValue(ByteString.copyFrom(value));
    }

    private static DeleteRangeRequest deletion(Random random) {
        ByteString key = key(random, "k");
        return DeleteRangeRequest.newBuilder()
                .setKey(key)
                .setRangeEnd(key.concat(ByteString.copyFromUtf8("5")))
                .build();
    }

    private static ByteString key(Random random, String prefix) {
        return ByteString.copyFromUtf8(prefix + random.nextInt(KEYS));
    }

    private <Q> void send(Random random, MethodDescriptor<Q, ?> method, Q request) {
        Member member = members.get(random.nextInt(members.size()));
        if (member.isAlive() && member.client().call(method, request, CALL_BOUND).isAnswered()) {
            answered.incrementAndGet();
        }
    }

    void awaitAnswers(long more) {
        long goal = answered.get() + more;
        Eventually.eventually(() -> answered.get() >= goal);
    }

    @Override
    public void close() {
        closed = true;
        clients.close();
    }
}
