package io.leme.store.rpc;

import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2ChannelDuplexHandler;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2FrameStream;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2PingFrame;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A client that sends a ping after each answer, as gRPC for Go does to measure the connection.
final class PingingClient extends Http2ChannelDuplexHandler {
    private final MethodDescriptor<?, ?> method;
    private final byte[] request;
    private final CompletableFuture<String> end = new CompletableFuture<>();
    private int left;

    private PingingClient(MethodDescriptor<?, ?> method, MessageLite request, int calls) {
        this.method = method;
        this.request = request.toByteArray();
        this.left = calls;
    }

    /// "served" when that is what all `calls` were, one after the other; else what the server said.
    static String call(int port, MethodDescriptor<?, ?> method, MessageLite request, int calls)
            throws Exception {
        PingingClient client = new PingingClient(method, request, calls);
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            var _ =
                    new Bootstrap()
                            .group(loop)
                            .channel(NioSocketChannel.class)
                            .handler(
                                    new ChannelInitializer<SocketChannel>() {
                                        @Override
                                        protected void initChannel(SocketChannel channel) {
                                            channel.pipeline()
                                                    .addLast(
                                                            Http2FrameCodecBuilder.forClient()
                                                                    .build(),
                                                            client);
                                        }
                                    })
                            .connect("127.0.0.1", port);
            return client.end.get(2, TimeUnit.MINUTES);
        } finally {
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.fireChannelActive();
        call(context);
    }

    private void call(ChannelHandlerContext context) {
        Http2Headers headers =
                new DefaultHttp2Headers()
                        .method("POST")
                        .scheme("http")
                        .path("/" + method.getFullMethodName())
                        .set("te", "trailers")
                        .set("content-type", "application/grpc");
        ByteBuf message =
                Unpooled.buffer().writeByte(0).writeInt(request.length).writeBytes(request);
        Http2FrameStream stream = newStream();
        var _ = context.write(new DefaultHttp2HeadersFrame(headers).stream(stream));
        var _ = context.writeAndFlush(new DefaultHttp2DataFrame(message, true).stream(stream));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        switch (frame) {
            case Http2HeadersFrame headers when headers.isEndStream() -> {
                var _ = context.writeAndFlush(new DefaultHttp2PingFrame(left));
            }
            case Http2PingFrame ping when ping.ack() -> {
                left--;
                if (left == 0) {
                    end.complete("served");
                } else {
                    call(context);
                }
            }
            case Http2GoAwayFrame last ->
                    end.complete(last.content().toString(StandardCharsets.UTF_8));
            case Http2DataFrame read -> {
                int bytes = read.initialFlowControlledBytes();
                var _ =
                        context.writeAndFlush(
                                new DefaultHttp2WindowUpdateFrame(bytes).stream(read.stream()));
            }
            default -> {
                // Settings.
            }
        }
        ReferenceCountUtil.release(frame);
    }
}
