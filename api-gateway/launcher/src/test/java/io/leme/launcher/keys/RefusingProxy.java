package io.leme.launcher.keys;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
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
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.ServerCalls;
import io.leme.client.error.ErrorReason;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Passes the calls of a gateway on to its store, except those of one method.
final class RefusingProxy extends HandlerRegistry implements AutoCloseable {
    /// Keeps all fields of any message, as unknown ones.
    private static final MethodDescriptor.Marshaller<Empty> ANY =
            ProtoUtils.marshaller(Empty.getDefaultInstance());

    private final Queue<Map.Entry<String, ByteString>> requests = new ConcurrentLinkedQueue<>();
    private final AtomicInteger busyCalls = new AtomicInteger();
    private final String refused;
    private final ManagedChannel store;
    private final Server server;

    RefusingProxy(String endpoint, String refused) throws IOException {
        this.refused = refused;
        this.store =
                NettyChannelBuilder.forAddress("127.0.0.1", URI.create(endpoint).getPort())
                        .usePlaintext()
                        .build();
        this.server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .fallbackHandlerRegistry(this)
                        .build()
                        .start();
    }

    /// The messages that have been passed on, with the names of their methods.
    Queue<Map.Entry<String, ByteString>> requests() {
        return requests;
    }

    /// Refuses the next transactions of key spaces, as a member does whose queue is full.
    void beBusyFor(int calls) {
        busyCalls.set(calls);
    }

    int port() {
        return server.getPort();
    }

    @Override
    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
            String name, @Nullable String authority) {
        if (name.endsWith(refused)) {
            return null;
        }
        var method =
                MethodDescriptor.newBuilder(recording(name), ANY)
                        .setFullMethodName(name)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .build();
        return ServerMethodDefinition.create(
                method,
                (call, headers) -> {
                    if (name.endsWith("/Txn")
                            && headers.keys().contains("leme-space-bin")
                            && busyCalls.getAndDecrement() > 0) {
                        String text = ErrorReason.TOO_MANY_REQUESTS.text();
                        call.close(Status.RESOURCE_EXHAUSTED.withDescription(text), new Metadata());
                        return new ServerCall.Listener<>() {};
                    }
                    var channel =
                            ClientInterceptors.intercept(
                                    store, MetadataUtils.newAttachHeadersInterceptor(headers));
                    return ServerCalls.<Empty, Empty>asyncBidiStreamingCall(caller ->
                                    ClientCalls.asyncBidiStreamingCall(
                                            channel.newCall(method, CallOptions.DEFAULT), caller))
                            .startCall(call, headers);
                });
    }

    private MethodDescriptor.Marshaller<Empty> recording(String method) {
        return new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(Empty request) {
                requests.add(Map.entry(method, request.toByteString()));
                return ANY.stream(request);
            }

            @Override
            public Empty parse(InputStream bytes) {
                return ANY.parse(bytes);
            }
        };
    }

    @Override
    public void close() {
        server.shutdownNow();
        store.shutdownNow();
    }
}
