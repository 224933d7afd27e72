package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.leme.common.etcdjson.GatewayPaths;
import io.leme.store.base.BytePool;
import io.leme.store.rpc.top.CallOrigin;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// etcd's JSON gateway: its RPCs as POST requests or WebSockets under `/v3/`. The responses of a
/// stream are sent as lines.
public final class JsonGateway {
    private static final TextReply COMMON_NAME_REFUSED =
            TextReply.text(
                    HttpResponseStatus.BAD_REQUEST,
                    "CommonName of client sending a request against gateway will be ignored"
                            + " and not used as expected\n");

    private final Channel channel;
    private final BooleanSupplier certificatesNameUsers;

    /// @param channel leads to the services, behind the interceptors of the gateway
    /// @param certificatesNameUsers whether the client port identifies callers by their
    ///   certificates. The gateway can't, so it refuses requests with a certificate then, as etcd
    ///   does.
    public JsonGateway(Channel channel, BooleanSupplier certificatesNameUsers) {
        this.channel = channel;
        this.certificatesNameUsers = certificatesNameUsers;
    }

    /// Cancelling the future cancels the call.
    CompletableFuture<HttpReply> handle(ReceivedRequest request) {
        if (request.commonName().isPresent() && certificatesNameUsers.getAsBoolean()) {
            return CompletableFuture.completedFuture(COMMON_NAME_REFUSED);
        }
        Optional<MethodDescriptor<?, ?>> method =
                GatewayPaths.method(new QueryStringDecoder(request.uri()).path());
        if (method.isEmpty()) {
            return failed(Status.NOT_FOUND.withDescription("Not Found"));
        }
        Channel services = CallOrigin.onBehalfOf(request.client(), channel);
        if (WebSocketUpgrade.isRequested(request)) {
            return CompletableFuture.completedFuture(
                    WebSocketUpgrade.reply(request, services, method.get()));
        }
        if (!request.method().equals("POST")) {
            return failed(Status.UNIMPLEMENTED.withDescription("Method Not Allowed"));
        }
        Optional<String> authorization = request.header(HttpHeaderNames.AUTHORIZATION);
        var call = new GatewayCall<>(services, method.get(), authorization);
        return request.body().size() <= BytePool.SMALL_BYTES
                ? post(call, request.body())
                : postOffLoop(call, request.body());
    }

    /// Parses a large body on a thread of its own, because that takes milliseconds for each
    /// megabyte.
    private static CompletableFuture<HttpReply> postOffLoop(
            GatewayCall<?, ?> call, ByteString body) {
        var reply = new CompletableFuture<HttpReply>();
        var _ =
                CompletableFuture.completedFuture(body)
                        .thenComposeAsync(
                                bytes -> {
                                    CompletableFuture<HttpReply> posted =
                                            reply.isCancelled() ? reply : post(call, bytes);
                                    var _ = reply.whenComplete((_, _) -> posted.cancel(true));
                                    return posted;
                                },
                                Thread::startVirtualThread)
                        .handle((done, failure) ->
                                failure == null
                                        ? reply.complete(done)
                                        : reply.completeExceptionally(failure));
        return reply;
    }

    private static <ReqT> CompletableFuture<HttpReply> post(
            GatewayCall<ReqT, ?> call, ByteString body) {
        List<ReqT> messages;
        try {
            messages = call.parse(body);
        } catch (IOException wrong) {
            call.abandon();
            return failed(Status.INVALID_ARGUMENT.withDescription(wrong.getMessage()));
        }
        return call.isUnary()
                ? call.unary(messages.getFirst())
                : CompletableFuture.completedFuture(new JsonStreamReply<>(call, messages));
    }

    private static CompletableFuture<HttpReply> failed(Status status) {
        return CompletableFuture.completedFuture(JsonResponses.error(status));
    }
}
