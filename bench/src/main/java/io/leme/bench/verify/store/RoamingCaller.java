package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.Recording;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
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
    private static final double LONGEST_PATIENCE_MILLIS = 1000;

    /// gRPC's health check, which needs no store.
    private static final MethodDescriptor<Empty, Empty> HEALTH =
            MethodDescriptor.newBuilder(
                            ProtoUtils.marshaller(Empty.getDefaultInstance()),
                            ProtoUtils.marshaller(Empty.getDefaultInstance()))
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("grpc.health.v1.Health/Check")
                    .build();

    private final Supplier<List<GrpcEndpoint>> members;
    private final Recording recording;
    private final RandomGenerator random;
    private final Map<GrpcEndpoint, RestEndpoint> rest;
    private GrpcEndpoint member;
    private boolean impatient;
    private Duration deadline = DEADLINE;

    record TimedCall<R>(String member, long invoked, long returned, CallOutcome<R> outcome) {}

    RoamingCaller(Supplier<List<GrpcEndpoint>> members, Recording recording) {
        this(members, recording, Map.of());
    }

    /// @param rest the REST API of each gateway, for all calls; empty for gRPC
    RoamingCaller(
            Supplier<List<GrpcEndpoint>> members,
            Recording recording,
            Map<GrpcEndpoint, RestEndpoint> rest) {
        this.rest = rest;
        this.members = members;
        this.recording = recording;
        this.random = recording.round().newRandom();
        this.member = anyMember();
    }

    GrpcEndpoint anyMember() {
        return RoundContext.any(members.get(), random);
    }

    /// The one that gets the next call.
    GrpcEndpoint member() {
        return member;
    }

    boolean isRest() {
        return !rest.isEmpty();
    }

    /// Makes calls that are given up after a time between a millisecond and a second.
    <T> T impatiently(Supplier<T> calls) {
        impatient = true;
        try {
            return calls.get();
        } finally {
            impatient = false;
        }
    }

    /// Whether a gateway answers on the connection of earlier calls, so that it has read their
    /// ends.
    boolean hasReadAll(GrpcEndpoint gateway) {
        RestEndpoint api = rest.get(gateway);
        return api != null
                ? api.answers(DEADLINE)
                : gateway.call(HEALTH, Empty.getDefaultInstance(), DEADLINE).isAnswered();
    }

    private <Q, R> CallOutcome<R> exchange(MethodDescriptor<Q, R> method, Q request) {
        Duration limit =
                impatient
                        ? Duration.ofMillis(
                                (long) Math.pow(LONGEST_PATIENCE_MILLIS, random.nextDouble()))
                        : deadline;
        RestEndpoint api = rest.get(member);
        if (api != null) {
            return api.call(request, limit);
        }
        return impatient && random.nextBoolean()
                ? cancelAfter(limit, method, request)
                : member.call(method, request, limit);
    }

    /// The server learns of this end only from the cancellation, because the call has no deadline.
    private <Q, R> CallOutcome<R> cancelAfter(
            Duration limit, MethodDescriptor<Q, R> method, Q request) {
        Future<R> response =
                ClientCalls.futureUnaryCall(
                        member.channel().newCall(method, CallOptions.DEFAULT), request);
        try {
            return new CallOutcome.Answered<>(response.get(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException failure) {
            return new CallOutcome.Failed<>(
                    Status.fromThrowable(failure).getCode(), failure.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new CallOutcome.Failed<>(Status.Code.CANCELLED, "interrupted");
        } finally {
            response.cancel(true);
        }
    }

    <Q, R> TimedCall<R> call(MethodDescriptor<Q, R> method, Q request) {
        long invoked = System.nanoTime();
        // The clients may have moved to another cluster.
        if (!members.get().contains(member)) {
            member = anyMember();
        }
        CallOutcome<R> outcome = exchange(method, request);
        var call =
                new TimedCall<>(
                        member.name() + (isRest() ? " over REST" : ""),
                        invoked,
                        System.nanoTime(),
                        outcome);
        if (!impatient) {
            recording.round().latencies().add(invoked, call.returned(), outcome.isAnswered());
        }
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
    KvCall send(TxnRequest request) {
        TxnRequest txn = isRest() ? RestMessages.expressible(request) : request;
        RequestOp op = Transactions.only(txn);
        TimedCall<?> sent =
                switch (op.getRequestCase()) {
                    case REQUEST_RANGE -> call(KVGrpc.getRangeMethod(), op.getRequestRange());
                    case REQUEST_PUT -> call(KVGrpc.getPutMethod(), op.getRequestPut());
                    case REQUEST_DELETE_RANGE ->
                            call(KVGrpc.getDeleteRangeMethod(), op.getRequestDeleteRange());
                    case REQUEST_TXN, REQUEST_NOT_SET -> call(KVGrpc.getTxnMethod(), txn);
                };
        CallOutcome<TxnResponse> outcome = sent.outcome().map(Transactions::ofResponse);
        var call =
                new KvCall(sent.member(), sent.invoked(), sent.returned(), txn, outcome, isRest());
        recording.add(call);
        recording.see(call.revision());
        return call;
    }

    /// Writes a key that other requests do not use. It begins with a read, so that
    /// [KeyTraffic#servedSince] does not take a write at a source for service by its standby.
    KvCall writeDirectly() {
        ByteString key = KeyLayout.bytes(KeyLayout.DIRECT);
        var txn = TxnRequest.newBuilder().addSuccess(Transactions.op(KeySpan.of(key).range()));
        txn.addSuccess(Transactions.put(key, recording.round().uniqueValue()));
        return send(txn.build());
    }

    /// Waits for a random time with this mean.
    void pause(Duration mean) {
        LockSupport.parkNanos(random.nextLong(2 * mean.toNanos() + 1));
    }
}
