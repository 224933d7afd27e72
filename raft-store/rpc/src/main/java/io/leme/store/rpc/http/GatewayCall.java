package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.leme.common.etcdjson.EtcdJson;
import io.leme.store.rpc.call.CallerCredentials;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The RPC that a request to the JSON gateway asks for, with the token of its client.
record GatewayCall<ReqT, RespT>(
        Channel channel, MethodDescriptor<ReqT, RespT> method, Optional<String> authorization) {
    /// Each stream writes its lines on a thread of its own. Otherwise they would delay the thread
    /// that delivers the messages, above all the one that serves all watchers.
    private static final CallOptions STREAM_OPTIONS =
            CallOptions.DEFAULT.withExecutor(Thread::startVirtualThread);

    boolean isUnary() {
        return method.getType() == MethodType.UNARY;
    }

    ClientCall<ReqT, RespT> newCall() {
        return channel.newCall(method, isUnary() ? CallOptions.DEFAULT : STREAM_OPTIONS);
    }

    Metadata metadata() {
        Metadata metadata = new Metadata();
        authorization.ifPresent(token -> metadata.put(CallerCredentials.AUTHORIZATION, token));
        return metadata;
    }

    /// Starts the call and cancels it without a request, so that it counts as a failed one.
    void abandon() {
        ClientCall<ReqT, RespT> call = newCall();
        call.start(new ClientCall.Listener<>() {}, metadata());
        call.cancel("the request is malformed", null);
    }

    List<ReqT> parse(ByteString body) throws IOException {
        return EtcdJson.requests(method, body);
    }

    /// Calls a unary method. Cancelling the future cancels the call.
    CompletableFuture<HttpReply> unary(ReqT message) {
        CompletableFuture<HttpReply> reply = new CompletableFuture<>();
        ClientCall<ReqT, RespT> call = newCall();
        call.start(new UnaryListener<>(reply), metadata());
        call.request(2);
        call.sendMessage(message);
        call.halfClose();
        var _ =
                reply.whenComplete((completed, failure) -> {
                    if (reply.isCancelled()) {
                        call.cancel("the client has disconnected", null);
                    }
                });
        return reply;
    }

    private static final class UnaryListener<RespT> extends ClientCall.Listener<RespT> {
        private final CompletableFuture<HttpReply> reply;
        private Optional<String> response = Optional.empty();

        UnaryListener(CompletableFuture<HttpReply> reply) {
            this.reply = reply;
        }

        @Override
        public void onMessage(RespT message) {
            response = Optional.of(EtcdJson.response(message));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            reply.complete(
                    response.filter(message -> status.isOk())
                            .<HttpReply>map(text -> TextReply.json(HttpResponseStatus.OK, text))
                            .orElseGet(() -> JsonResponses.error(status)));
        }
    }
}
