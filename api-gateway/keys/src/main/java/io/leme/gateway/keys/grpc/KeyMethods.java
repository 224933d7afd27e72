package io.leme.gateway.keys.grpc;

import static io.leme.gateway.keys.grpc.GrpcMethod.streaming;
import static io.leme.gateway.keys.grpc.GrpcMethod.unary;
import static io.leme.gateway.keys.space.KeyRight.DELETE;
import static io.leme.gateway.keys.space.KeyRight.LIST;
import static io.leme.gateway.keys.space.KeyRight.UPDATE;
import static io.leme.gateway.keys.space.KeyRight.WATCH;

import com.google.protobuf.GeneratedMessage;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyRequest;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.NamespaceLeases;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.EncodedRange;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.Operations;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.LocateRequest;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseRevokeResponse;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RangeStreamResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// The services KV, Watch and Lease of etcd, and Leme's History.
record KeyMethods(GatewayHeaders headers) {
    private static final String KV = "/etcdserverpb.KV/";
    private static final String LEASE = "/etcdserverpb.Lease/";

    /// So many renewals of a stream run at once, because a client has one stream for all its
    /// leases.
    private static final int RENEWALS = 128;

    void addTo(Map<String, GrpcMethod> all) {
        all.put(
                KV + "Range",
                operation(
                        RangeRequest.parser(),
                        LIST,
                        Operations::of,
                        this::range,
                        this::rangeOnLoop));
        all.put(
                KV + "RangeStream",
                operation(RangeRequest.parser(), LIST, Operations::of, this::rangeStream));
        all.put(KV + "Put", operation(PutRequest.parser(), UPDATE, Operations::of, this::put));
        all.put(
                KV + "DeleteRange",
                operation(DeleteRangeRequest.parser(), DELETE, Operations::of, this::delete));
        all.put(KV + "Txn", operation(TxnRequest.parser(), UPDATE, Operations::of, this::txn));
        var watch =
                new KeyRequest(
                        WATCH, (keys, caller) -> GrpcWatchStream.open(headers, keys, caller));
        all.put("/etcdserverpb.Watch/Watch", new GrpcMethod(WATCH, true, _ -> watch, null));
        all.put(
                LEASE + "LeaseGrant",
                unary(LeaseGrantRequest.parser(), UPDATE, this::grant)
                        .orOnLoop(
                                LeaseGrantRequest.parser(),
                                (request, keys, sender) ->
                                        keys.leases()
                                                .grant(request, sender)
                                                .thenApply(headers::completed)));
        all.put(
                LEASE + "LeaseRevoke",
                unary(LeaseRevokeRequest.parser(), DELETE, this::revoke)
                        .orOnLoop(
                                LeaseRevokeRequest.parser(),
                                (request, keys, sender) ->
                                        keys.leases()
                                                .revoke(request.getID(), sender)
                                                .thenApply(this::revoked)));
        all.put(LEASE + "LeaseKeepAlive", streaming(UPDATE, call -> sink -> keepAlive(call, sink)));
        all.put(
                LEASE + "LeaseTimeToLive",
                unary(LeaseTimeToLiveRequest.parser(), LIST, this::timeToLive));
        all.put(LEASE + "LeaseLeases", unary(LeaseLeasesRequest.parser(), LIST, this::leases));
        all.put("/lemepb.History/Locate", unary(LocateRequest.parser(), LIST, this::locate));
        all.put("/lemepb.History/Changes", unary(ChangesRequest.parser(), LIST, this::changes));
    }

    private RangeResponse range(ResponseOp response, ResponseHeader header) {
        return response.getResponseRange().toBuilder().setHeader(header).build();
    }

    private CompletableFuture<byte[]> rangeOnLoop(
            RequestOp range, NamespaceKeys keys, KeyCalls.Immediate sender) {
        return Operations.isList(range) && sender.isDirect()
                ? keys.list(range.getRequestRange(), sender).thenApply(this::listed)
                : parsed(this::range).start(range, keys, sender);
    }

    private byte[] listed(EncodedRange range) {
        var head = RangeResponse.newBuilder().setHeader(headers.at(range.revision()));
        return GrpcFrames.framed(head.build(), range.bytes());
    }

    /// The whole answer is one piece.
    private MessageLite rangeStream(ResponseOp response, ResponseHeader header) {
        return RangeStreamResponse.newBuilder().setRangeResponse(range(response, header)).build();
    }

    private MessageLite put(ResponseOp response, ResponseHeader header) {
        return response.getResponsePut().toBuilder().setHeader(header).build();
    }

    private MessageLite delete(ResponseOp response, ResponseHeader header) {
        return response.getResponseDeleteRange().toBuilder().setHeader(header).build();
    }

    private MessageLite txn(ResponseOp response, ResponseHeader header) {
        return response.getResponseTxn().toBuilder().setHeader(header).build();
    }

    private MessageLite grant(LeaseGrantRequest request, NamespaceKeys keys, KeyCaller caller) {
        return headers.completed(keys.leases().grant(request, caller));
    }

    private MessageLite revoke(LeaseRevokeRequest request, NamespaceKeys keys, KeyCaller caller) {
        return revoked(keys.leases().revoke(request.getID(), caller));
    }

    private MessageLite revoked(long revision) {
        return LeaseRevokeResponse.newBuilder().setHeader(headers.at(revision)).build();
    }

    private MessageLite timeToLive(
            LeaseTimeToLiveRequest request, NamespaceKeys keys, KeyCaller caller) {
        return headers.completed(keys.leases().timeToLive(request));
    }

    private MessageLite leases(LeaseLeasesRequest request, NamespaceKeys keys, KeyCaller caller) {
        return headers.completed(keys.leases().list());
    }

    private MessageLite locate(LocateRequest request, NamespaceKeys keys, KeyCaller caller) {
        return headers.completed(keys.history(caller).locate(request));
    }

    private MessageLite changes(ChangesRequest request, NamespaceKeys keys, KeyCaller caller) {
        return headers.completed(keys.history(caller).changes(request));
    }

    private void keepAlive(OpenCall call, Reply.Sink sink) throws InterruptedException {
        NamespaceLeases leases = call.keys().leases();
        Function<LeaseKeepAliveRequest, Message> renewal =
                each ->
                        Message.of(
                                GrpcFrames.framed(
                                        headers.completed(leases.keepAlive(each.getID()))));
        try (var requests = new GrpcInbound<>(call, LeaseKeepAliveRequest.parser(), RENEWALS)) {
            while (!requests.isEnded()) {
                call.await();
                List<LeaseKeepAliveRequest> taken = requests.take();
                // A single renewal needs no further thread.
                Stream<Message> renewed =
                        taken.size() == 1
                                ? taken.stream().map(renewal)
                                : taken.stream().gather(Gatherers.mapConcurrent(RENEWALS, renewal));
                call.send(sink, renewed.collect(Collectors.toCollection(ArrayList::new)));
            }
        }
    }

    private <T extends GeneratedMessage> GrpcMethod operation(
            Parser<T> parser,
            KeyRight usual,
            Function<T, RequestOp> convert,
            BiFunction<ResponseOp, ResponseHeader, MessageLite> response) {
        return operation(parser, usual, convert, response, parsed(response));
    }

    private GrpcMethod.Start<RequestOp, byte[]> parsed(
            BiFunction<ResponseOp, ResponseHeader, MessageLite> response) {
        return (operation, keys, sender) ->
                keys.start(operation, sender)
                        .thenApply(result -> GrpcFrames.framed(answer(result, response)));
    }

    private MessageLite answer(
            NamespaceKeys.Result result,
            BiFunction<ResponseOp, ResponseHeader, MessageLite> response) {
        return response.apply(result.response(), headers.at(result.revision()));
    }

    private <T extends GeneratedMessage> GrpcMethod operation(
            Parser<T> parser,
            KeyRight usual,
            Function<T, RequestOp> convert,
            BiFunction<ResponseOp, ResponseHeader, MessageLite> response,
            GrpcMethod.Start<RequestOp, byte[]> onLoop) {
        return new GrpcMethod(
                usual,
                false,
                http -> {
                    RequestOp operation =
                            convert.apply(GrpcFrames.single(http, parser, GrpcFrames.LARGE));
                    return new KeyRequest(
                            KeyRight.of(operation),
                            (keys, caller) ->
                                    GrpcReplies.of(answer(keys.run(operation, caller), response)));
                },
                message -> {
                    long bytes = GrpcFrames.cost(message, parser);
                    RequestOp operation = convert.apply(GrpcFrames.parse(parser, message));
                    return new LoopRequest(
                            KeyRight.of(operation),
                            bytes,
                            (keys, sender) -> onLoop.start(operation, keys, sender));
                });
    }
}
