package io.leme.store.conformance.follow;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Passes gRPC calls on to a source, and lets a test delay or change its responses.
final class SourceProxy extends HandlerRegistry implements AutoCloseable {
    /// By the short name of the method. They may block.
    final Map<String, UnaryOperator<byte[]>> responses = new ConcurrentHashMap<>();

    /// By the short name of the method. Calls that get no OK are not passed on.
    volatile Function<String, Status> admission = _ -> Status.OK;

    private final ManagedChannel channel;
    private final Server server;

    SourceProxy(Site source) throws IOException {
        channel =
                NettyChannelBuilder.forAddress(
                                new InetSocketAddress(
                                        InetAddress.getLoopbackAddress(), source.port))
                        .usePlaintext()
                        .build();
        server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .fallbackHandlerRegistry(this)
                        .build()
                        .start();
    }

    /// Overwrites the fields of each response that are set in `fields`.
    void merge(String method, MessageLite fields) {
        responses.put(
                method,
                response ->
                        ByteString.copyFrom(response).concat(fields.toByteString()).toByteArray());
    }

    String flag() {
        return "--follow=127.0.0.1:" + server.getPort();
    }

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String name, String authority) {
        var method =
                MethodDescriptor.newBuilder(new Raw(), new Raw())
                        .setFullMethodName(name)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .build();
        Status admitted = admission.apply(method.getBareMethodName());
        if (!admitted.isOk()) {
            return ServerMethodDefinition.create(
                    method,
                    (call, _) -> {
                        call.close(admitted, new Metadata());
                        return new ServerCall.Listener<>() {};
                    });
        }
        return ServerMethodDefinition.create(
                method,
                (call, headers) -> {
                    var withToken =
                            ClientInterceptors.intercept(
                                    channel, MetadataUtils.newAttachHeadersInterceptor(headers));
                    return ServerCalls.<byte[], byte[]>asyncBidiStreamingCall(caller ->
                                    ClientCalls.asyncBidiStreamingCall(
                                            withToken.newCall(method, CallOptions.DEFAULT),
                                            changing(method.getBareMethodName(), caller)))
                            .startCall(call, headers);
                });
    }

    private StreamObserver<byte[]> changing(String method, StreamObserver<byte[]> caller) {
        return new StreamObserver<>() {
            @Override
            public void onNext(byte[] response) {
                caller.onNext(
                        responses.getOrDefault(method, UnaryOperator.identity()).apply(response));
            }

            @Override
            public void onError(Throwable failure) {
                caller.onError(failure);
            }

            @Override
            public void onCompleted() {
                caller.onCompleted();
            }
        };
    }

    private static final class Raw implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                return message.readAllBytes();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
        channel.shutdownNow();
    }
}
