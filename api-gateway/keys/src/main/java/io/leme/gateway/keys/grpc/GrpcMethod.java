package io.leme.gateway.keys.grpc;

import com.google.protobuf.GeneratedMessage;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.keys.space.CallSource;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyRequest;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.KeyCalls;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A method that works in the key space of a namespace.
///
/// @param right that the filters check if the message of a call is not known
/// @param waits whether a call may stay open
/// @param decoder reads the message of a call, if it has only one
/// @param onLoop does so for a call without a thread; null if each call needs one
record GrpcMethod(
        KeyRight right,
        boolean waits,
        Function<Request, KeyRequest> decoder,
        @Nullable Function<byte[], LoopRequest> onLoop) {
    /// Starts a call on the event loop, and must not block.
    @FunctionalInterface
    interface Start<T, R> {
        CompletableFuture<R> start(T request, NamespaceKeys keys, KeyCalls.Immediate sender);
    }

    /// Handles the message of a call.
    @FunctionalInterface
    interface Body<T, R> {
        R run(T request, NamespaceKeys keys, KeyCaller caller);
    }

    /// A method with a small request, and a response that needs no wait.
    static <T extends GeneratedMessage> GrpcMethod unary(
            Parser<T> parser, KeyRight right, Body<T, MessageLite> body) {
        return of(
                parser,
                GrpcFrames.SMALL,
                List.of(right),
                false,
                (request, keys, caller) -> GrpcReplies.of(body.run(request, keys, caller)));
    }

    /// A method with one request.
    static <T extends GeneratedMessage> GrpcMethod of(
            Parser<T> parser,
            int maxBytes,
            List<KeyRight> rights,
            boolean waits,
            Body<T, Reply> body) {
        return new GrpcMethod(
                rights.getFirst(),
                waits,
                http -> {
                    T request = GrpcFrames.single(http, parser, maxBytes);
                    return new KeyRequest(
                            rights, (keys, caller) -> body.run(request, keys, caller));
                },
                null);
    }

    /// A method whose client sends a stream of messages.
    static GrpcMethod streaming(KeyRight right, Function<OpenCall, CallSource.Writer> responses) {
        var request =
                new KeyRequest(
                        right,
                        (keys, caller) -> {
                            OpenCall call = keys.open(caller);
                            return GrpcReplies.stream(call, responses.apply(call));
                        });
        return new GrpcMethod(right, true, _ -> request, null);
    }

    /// The same method, also for calls without a thread. It must need only its one right.
    <T extends GeneratedMessage> GrpcMethod orOnLoop(Parser<T> parser, Start<T, MessageLite> body) {
        return new GrpcMethod(
                right,
                waits,
                decoder,
                message -> {
                    T request = GrpcFrames.parse(parser, message);
                    return new LoopRequest(
                            List.of(right),
                            message.length,
                            (keys, sender) ->
                                    body.start(request, keys, sender)
                                            .thenApply(GrpcFrames::framed));
                });
    }
}
