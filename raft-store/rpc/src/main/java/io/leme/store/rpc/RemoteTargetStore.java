package io.leme.store.rpc;

import static io.leme.store.rpc.convert.ResponseConverter.byteString;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.offline.prefix.TargetStore;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.TxnRequest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/// A [TargetStore] behind etcd's API, so it may be an etcd too.
public final class RemoteTargetStore implements TargetStore, AutoCloseable {
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    private final List<SnapshotDownload.Member> members;
    private MemberConnection connection;

    /// Halved whenever a page is too large.
    private int pageKeys = 512;

    /// Logs in and makes a call, so that a wrong address or password shows at once.
    public RemoteTargetStore(List<SnapshotDownload.Member> members) throws IOException {
        this.members = List.copyOf(members);
        this.connection = MemberConnection.toFirstAvailable(members);
    }

    /// Of the member that gets the next call.
    public URI endpoint() {
        return connection.member().endpoint();
    }

    @Override
    public List<VersionedKeyValue> firstKeys(KeyInterval range) throws IOException {
        var request =
                RangeRequest.newBuilder()
                        .setKey(byteString(range.from()))
                        .setRangeEnd(byteString(range.end()))
                        .setLimit(pageKeys);
        try {
            return call(KVGrpc.getRangeMethod(), request.build()).getKvsList().stream()
                    .map(kv ->
                            new VersionedKeyValue(
                                    Bytes.wrap(kv.getKey().toByteArray()),
                                    Bytes.wrap(kv.getValue().toByteArray()),
                                    kv.getCreateRevision(),
                                    kv.getModRevision(),
                                    kv.getVersion(),
                                    kv.getLease()))
                    .toList();
        } catch (StatusRuntimeException refused) {
            if (!is(refused, Status.Code.RESOURCE_EXHAUSTED) || pageKeys == 1) {
                throw connection.failure(refused);
            }
            pageKeys /= 2;
            return firstKeys(range);
        }
    }

    @Override
    public boolean hasLease(long id) throws IOException {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        try {
            return call(LeaseGrpc.getLeaseTimeToLiveMethod(), request).getTTL() >= 0;
        } catch (StatusRuntimeException refused) {
            throw connection.failure(refused);
        }
    }

    @Override
    public void grantLease(long id, long ttlSeconds) throws IOException {
        try {
            call(
                    LeaseGrpc.getLeaseGrantMethod(),
                    LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds).build());
        } catch (StatusRuntimeException refused) {
            if (!hasLease(id)) {
                throw connection.failure(refused);
            }
        }
    }

    /// Each write is a nested transaction, so a key that has changed does not hold up the others.
    @Override
    public List<Outcome> write(List<GuardedWrite> writes) throws IOException {
        var request = TxnRequest.newBuilder();
        writes.forEach(write -> request.addSuccessBuilder().setRequestTxn(guarded(write)));
        try {
            return call(KVGrpc.getTxnMethod(), request.build()).getResponsesList().stream()
                    .map(each ->
                            each.getResponseTxn().getSucceeded()
                                    ? Outcome.WRITTEN
                                    : Outcome.KEY_CHANGED)
                    .toList();
        } catch (StatusRuntimeException refused) {
            if (!is(refused, Status.Code.NOT_FOUND)) {
                throw connection.failure(refused);
            }
            return writes.size() == 1 ? List.of(Outcome.LEASE_GONE) : writeEach(writes);
        }
    }

    private List<Outcome> writeEach(List<GuardedWrite> writes) throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        for (GuardedWrite write : writes) {
            outcomes.addAll(write(List.of(write)));
        }
        return outcomes;
    }

    private static TxnRequest guarded(GuardedWrite write) {
        ByteString key = byteString(write.key());
        var txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.EQUAL)
                .setModRevision(write.modRevision());
        if (write.value().isPresent()) {
            txn.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(key)
                    .setValue(byteString(write.value().get()))
                    .setLease(write.lease());
        } else {
            txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(key);
        }
        return txn.build();
    }

    /// A token may expire, or a member stop, while the operator reads the plan.
    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request) throws IOException {
        try {
            return callOnce(method, request);
        } catch (StatusRuntimeException refused) {
            if (is(refused, Status.Code.UNAUTHENTICATED)) {
                connection.logIn();
            } else if (members.size() > 1 && mayGoElsewhere(method, refused)) {
                MemberConnection other = MemberConnection.toFirstAvailable(members);
                connection.close();
                connection = other;
            } else {
                throw refused;
            }
            return callOnce(method, request);
        }
    }

    /// A transaction that may have arrived is not sent again: its own writes would look like those
    /// of another client.
    private static boolean mayGoElsewhere(
            MethodDescriptor<?, ?> method, StatusRuntimeException refused) {
        return method.equals(KVGrpc.getTxnMethod())
                ? refused.getCause() instanceof ConnectException
                : is(refused, Status.Code.UNAVAILABLE)
                        || is(refused, Status.Code.DEADLINE_EXCEEDED);
    }

    private <Q, A> A callOnce(MethodDescriptor<Q, A> method, Q request) {
        return ClientCalls.blockingUnaryCall(
                connection.channel(),
                method,
                CallOptions.DEFAULT
                        .withDeadlineAfter(MemberConnection.CALL_TIMEOUT)
                        .withMaxInboundMessageSize(MAX_RESPONSE_BYTES),
                request);
    }

    private static boolean is(StatusRuntimeException refused, Status.Code code) {
        return refused.getStatus().getCode() == code;
    }

    @Override
    public void close() {
        connection.close();
    }
}
