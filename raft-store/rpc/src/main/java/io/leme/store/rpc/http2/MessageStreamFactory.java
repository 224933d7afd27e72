package io.leme.store.rpc.http2;

import io.grpc.Attributes;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.rpc.telemetry.CallTraffic;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/// Creates the [MessageStream]s of the calls of one HTTP/2 connection. Belongs to the connection's
/// event loop.
public final class MessageStreamFactory {
    /// The attribute in which a call finds the factory of its connection.
    public static final Attributes.Key<MessageStreamFactory> KEY =
            Attributes.Key.create("io.leme.message-streams");

    private final GrpcHttp2ConnectionHandler handler;
    private final CallTraffic traffic;
    private final ResponseMemory memory;
    private @Nullable ChannelHandlerContext context;
    private int startingStream;

    public MessageStreamFactory(
            GrpcHttp2ConnectionHandler handler, CallTraffic traffic, ResponseMemory memory) {
        this.handler = handler;
        this.traffic = traffic;
        this.memory = memory;
    }

    /// Has to be called before gRPC starts the call of `stream`, and [#callStarted] afterwards.
    public void callStarting(ChannelHandlerContext grpc, int stream) {
        context = grpc;
        startingStream = stream;
    }

    public void callStarted() {
        context = null;
    }

    /// The stream of the call that is being started.
    MessageStream create(String method) {
        ChannelHandlerContext known = context;
        if (known == null) {
            throw new IllegalStateException("no call is being started");
        }
        return new MessageStream(known, handler, startingStream, traffic.counter(method), memory);
    }
}
