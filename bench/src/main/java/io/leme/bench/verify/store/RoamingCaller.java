package io.leme.bench.verify.store;

import io.grpc.MethodDescriptor;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Sends the calls of one client. It switches to a random member after a failure and from time to
/// time, so that paused and isolated members keep receiving requests. For the clients of a
/// namespace, the members are gateways.
final class RoamingCaller {
    /// The time that a member that hangs costs a client.
    private static final Duration DEADLINE = Duration.ofMillis(1500);

    /// Through gateways, the deadline doubles up to this while calls are slow, so that an
    /// overloaded machine still serves some.
    private static final Duration PATIENT_DEADLINE = Duration.ofSeconds(48);

    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(100);
    private static final int MEAN_CALLS_AT_ONE_MEMBER = 40;

    private final Supplier<List<GrpcEndpoint>> members;
    private final Recording recording;
    private final RandomGenerator random;
    private GrpcEndpoint member;
    private Duration deadline = DEADLINE;

    RoamingCaller(
            Supplier<List<GrpcEndpoint>> members, Recording recording, RandomGenerator random) {
        this.members = members;
        this.recording = recording;
        this.random = random;
        this.member = anyMember();
    }

    GrpcEndpoint anyMember() {
        List<GrpcEndpoint> all = members.get();
        return all.get(random.nextInt(all.size()));
    }

    /// False for a member of a cluster from which the clients have moved away.
    boolean mayUse(GrpcEndpoint candidate) {
        return members.get().contains(candidate);
    }

    <Q, R> Call<Q, R> call(MethodDescriptor<Q, R> method, Q request) {
        long invoked = System.nanoTime();
        if (!mayUse(member)) {
            member = anyMember();
        }
        CallOutcome<R> outcome = member.call(method, request, deadline);
        var call = new Call<>(member.name(), invoked, System.nanoTime(), request, outcome);
        recording.latencies().add(invoked, call.returned(), outcome.isAnswered());
        if (!recording.isOfNamespace() || call.returned() - invoked < DEADLINE.toNanos()) {
            deadline = DEADLINE;
        } else if (deadline.compareTo(PATIENT_DEADLINE) < 0) {
            deadline = deadline.multipliedBy(2);
        }
        if (!outcome.isAnswered() || random.nextInt(MEAN_CALLS_AT_ONE_MEMBER) == 0) {
            member = anyMember();
        }
        if (!outcome.isAnswered()) {
            pause(PAUSE_AFTER_FAILURE);
        }
        return call;
    }

    /// Sends a transaction of one request without comparisons by the RPC of that request, and
    /// records the call.
    Call<TxnRequest, TxnResponse> send(TxnRequest txn) {
        boolean single = txn.getCompareCount() == 0 && txn.getSuccessCount() == 1;
        RequestOp op = single ? txn.getSuccess(0) : RequestOp.getDefaultInstance();
        ResponseOp.Builder result = ResponseOp.newBuilder();
        Call<?, TxnResponse> sent =
                switch (op.getRequestCase()) {
                    case REQUEST_RANGE ->
                            asTxn(
                                    call(KVGrpc.getRangeMethod(), op.getRequestRange()),
                                    range ->
                                            Transactions.of(
                                                    range.getHeader(),
                                                    result.setResponseRange(range)));
                    case REQUEST_PUT ->
                            asTxn(
                                    call(KVGrpc.getPutMethod(), op.getRequestPut()),
                                    put ->
                                            Transactions.of(
                                                    put.getHeader(), result.setResponsePut(put)));
                    case REQUEST_DELETE_RANGE ->
                            asTxn(
                                    call(KVGrpc.getDeleteRangeMethod(), op.getRequestDeleteRange()),
                                    deleted ->
                                            Transactions.of(
                                                    deleted.getHeader(),
                                                    result.setResponseDeleteRange(deleted)));
                    case REQUEST_TXN, REQUEST_NOT_SET -> call(KVGrpc.getTxnMethod(), txn);
                };
        var call = new Call<>(sent.member(), sent.invoked(), sent.returned(), txn, sent.outcome());
        recording.addKvCall(call);
        return call;
    }

    private static <Q, R> Call<Q, TxnResponse> asTxn(
            Call<Q, R> call, Function<R, TxnResponse> conversion) {
        return call.withOutcome(call.outcome().map(conversion));
    }

    /// Waits for a random time with this mean.
    void pause(Duration mean) {
        LockSupport.parkNanos(random.nextLong(2 * mean.toNanos() + 1));
    }
}
