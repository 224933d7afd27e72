package io.leme.store.rpc.kv;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.leme.store.command.Compact;
import io.leme.store.command.Transaction;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.rpc.call.RequestBuffer;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.call.ServiceDefinitions;
import io.leme.store.rpc.convert.QuotaCost;
import io.leme.store.rpc.convert.RequestChecks;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.store.rpc.convert.ResponseConverter;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.rpc.telemetry.CurrentStages;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.KeyValueOperations;
import io.leme.store.service.maintenance.SpaceQuota;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.CompactionResponse;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.DeleteRangeResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.ArrayList;
import java.util.List;

/// etcd's KV service. Range and RangeStream are in [RangeHandler].
public final class KvService extends KVGrpc.KVImplBase {
    /// Allows 129 nested transactions, of two messages each: etcd takes 128 by default, and the log
    /// 256. Protobuf's default would allow about 50.
    private static final int MAX_MESSAGE_DEPTH = 260;

    private final RequestChecks checks;
    private final KeyValueOperations keyValues;
    private final SpaceQuota quota;
    private final CallerAuthenticator callers;
    private final ResponseConverter responses;
    private final CurrentStages current;
    private final EventLoopReads eventLoopReads;

    public KvService(
            RequestChecks checks,
            KeyValueOperations keyValues,
            SpaceQuota quota,
            CallerAuthenticator callers,
            ResponseHeaderFactory headers,
            EventLoopReads eventLoopReads,
            CurrentStages current) {
        this.eventLoopReads = eventLoopReads;
        this.checks = checks;
        this.keyValues = keyValues;
        this.quota = quota;
        this.callers = callers;
        this.responses = new ResponseConverter(headers);
        this.current = current;
    }

    /// The service, with the methods of `ranges`.
    public ServerServiceDefinition bind(RangeHandler ranges) {
        List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>(ranges.methods());
        methods.add(
                write(
                        KVGrpc.getPutMethod(),
                        PutRequest.getDefaultInstance(),
                        PutRequest.parser(),
                        this::put));
        methods.add(
                write(
                        KVGrpc.getTxnMethod(),
                        TxnRequest.getDefaultInstance(),
                        TxnRequest.parser(),
                        this::txn));
        return ServiceDefinitions.with(bindService(), methods);
    }

    /// Nothing may keep the bytes of these requests after their response. [RequestConverter] copies
    /// all but the values of puts, and apply takes those from the log.
    private static <ReqT extends Message, RespT> ServerMethodDefinition<ReqT, RespT> write(
            MethodDescriptor<ReqT, RespT> method,
            ReqT prototype,
            Parser<ReqT> parser,
            ServerCalls.UnaryMethod<ReqT, RespT> handler) {
        var requests = RequestBuffer.inPlace(prototype, parser, MAX_MESSAGE_DEPTH);
        return ServerMethodDefinition.create(
                method.toBuilder(requests, method.getResponseMarshaller()).build(),
                ServerCalls.asyncUnaryCall(handler));
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> observer) {
        try {
            quota.require(QuotaCost.of(request));
            checks.check(request);
        } catch (StoreErrorException invalid) {
            observer.onError(Responder.error(invalid));
            return;
        }
        Responder.send(
                keyValues.put(RequestConverter.put(request)), responses::put, observer, current);
    }

    @Override
    public void deleteRange(
            DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> observer) {
        try {
            checks.check(request);
        } catch (StoreErrorException invalid) {
            observer.onError(Responder.error(invalid));
            return;
        }
        Responder.send(
                keyValues.delete(RequestConverter.delete(request)),
                responses::delete,
                observer,
                current);
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
        Caller caller;
        try {
            long cost = QuotaCost.of(request);
            if (cost > 0) {
                quota.require(cost);
            }
            checks.check(request);
            caller = CallerCredentials.caller(callers);
        } catch (StoreErrorException invalid) {
            observer.onError(Responder.error(invalid));
            return;
        }
        Transaction txn = RequestConverter.txn(request);
        boolean serializable = RequestConverter.isSerializable(request);
        KeyValueOperations.ReadBatcher batch =
                !serializable && KeyValueOperations.isShort(txn)
                        ? eventLoopReads.ofCurrentLoop()
                        : null;
        Responder.send(
                batch != null ? batch.txn(txn, caller) : keyValues.txn(txn, serializable, caller),
                responses::txn,
                observer,
                current);
    }

    /// The compacted history is unreachable when the response is sent. With `physical` it has also
    /// been deleted from the tables of this member; RocksDB frees the disk space in the background.
    @Override
    public void compact(CompactionRequest request, StreamObserver<CompactionResponse> observer) {
        Responder.send(
                keyValues.compact(new Compact(request.getRevision()), request.getPhysical()),
                responses::compact,
                observer,
                current);
    }
}
