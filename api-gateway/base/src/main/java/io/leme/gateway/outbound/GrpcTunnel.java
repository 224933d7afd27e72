package io.leme.gateway.outbound;

import com.google.protobuf.ByteString;
import io.leme.common.protobuf.RawProtobuf;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.PromiseCombiner;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Carries one connection in the packets of Konnectivity's `ProxyService.Proxy`.
///
/// The call is a stream of HTTP/2 without grpc-java, because Netty makes a channel of a stream: TLS
/// and HTTP stack on it as on a socket, and its window gives back pressure in both directions. It
/// sends no pings, for which the server would close the connection.
///
/// Threads: that of the channel.
final class GrpcTunnel extends ChannelDuplexHandler {
    /// A flag for compression, which is never offered, and the length.
    private static final int PREFIX_BYTES = 5;

    private static final int MAX_PACKET_BYTES = 4 << 20;
    private static final int MAX_SENT_DATA_BYTES = 32 << 10;
    private static final int CLOSE_TIMEOUT_SECONDS = 2;

    private static final PacketType DIAL_REQ = new PacketType(0, 2);
    private static final PacketType DIAL_RSP = new PacketType(1, 3);
    private static final PacketType CLOSE_REQ = new PacketType(2, 5);
    private static final PacketType CLOSE_RSP = new PacketType(3, 6);
    private static final PacketType DATA = new PacketType(4, 4);
    private static final PacketType DIAL_CLS = new PacketType(5, 7);

    // Numbers of fields.
    private static final int TYPE = 1;
    private static final int DIAL_PROTOCOL = 1;
    private static final int DIAL_ADDRESS = 2;
    private static final int DIAL_RANDOM = 3;
    private static final int DIAL_ERROR = 1;
    private static final int DIAL_CONNECT_ID = 2;
    private static final int CONNECT_ID = 1;
    private static final int DATA_BYTES = 3;

    /// The server tells the dials of all its clients apart by this alone.
    private final long dialId = new SecureRandom().nextLong(Long.MAX_VALUE);

    private final String target;
    private final CompletableFuture<Channel> opened;
    private long connectId;
    private boolean open;

    private record PacketType(int number, int payloadField) {
        boolean matches(RawProtobuf packet) {
            return packet.integer(TYPE) == number;
        }

        RawProtobuf payload(RawProtobuf packet) throws IOException {
            return RawProtobuf.parse(packet.bytes(payloadField).toByteArray());
        }

        Http2DataFrame frame(RawProtobuf payload) {
            byte[] packet =
                    RawProtobuf.EMPTY
                            .with(TYPE, number)
                            .with(payloadField, payload.fields().toByteString())
                            .toByteArray();
            return new DefaultHttp2DataFrame(
                    Unpooled.buffer(PREFIX_BYTES + packet.length)
                            .writeByte(0)
                            .writeInt(packet.length)
                            .writeBytes(packet));
        }
    }

    private GrpcTunnel(String target, CompletableFuture<Channel> opened) {
        this.target = target;
        this.opened = opened;
    }

    /// @param connection to the proxy, not yet connected. Closing it cancels the dial
    /// @param opened receives the channel that leads to the target
    static void install(Channel connection, String target, CompletableFuture<Channel> opened) {
        connection
                .pipeline()
                .addLast(
                        Http2FrameCodecBuilder.forClient()
                                .initialSettings(Http2Settings.defaultSettings().pushEnabled(false))
                                .gracefulShutdownTimeoutMillis(0)
                                .build(),
                        new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()),
                        new GrpcTunnel(target, opened).new Connection());
    }

    private void call(Channel stream) {
        var _ = stream.closeFuture().addListener(_ -> PooledConnection.closeLater(stream.parent()));
        Http2Headers header =
                new DefaultHttp2Headers()
                        .method("POST")
                        .scheme("http")
                        .authority("localhost")
                        .path("/ProxyService/Proxy")
                        .add("content-type", "application/grpc")
                        .add("te", "trailers");
        RawProtobuf dial =
                RawProtobuf.EMPTY
                        .with(DIAL_PROTOCOL, "tcp")
                        .with(DIAL_ADDRESS, target)
                        .with(DIAL_RANDOM, dialId);
        var _ = stream.write(new DefaultHttp2HeadersFrame(header));
        var _ = stream.writeAndFlush(DIAL_REQ.frame(dial));
        stream.pipeline()
                .addLast(
                        new Frames(),
                        new LengthFieldBasedFrameDecoder(
                                MAX_PACKET_BYTES, 1, Integer.BYTES, 0, PREFIX_BYTES),
                        this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
        byte[] bytes = ByteBufUtil.getBytes((ByteBuf) message);
        ReferenceCountUtil.release(message);
        RawProtobuf packet = RawProtobuf.parse(bytes);
        if (DATA.matches(packet) && open) {
            RawProtobuf data = DATA.payload(packet);
            if (data.integer(CONNECT_ID) == connectId) {
                context.fireChannelRead(
                        Unpooled.wrappedBuffer(data.bytes(DATA_BYTES).toByteArray()));
            }
        } else if (DIAL_RSP.matches(packet) && !opened.isDone()) {
            accept(DIAL_RSP.payload(packet));
            opened.complete(context.channel());
        } else if (CLOSE_RSP.matches(packet) || (DIAL_CLS.matches(packet) && !open)) {
            end(context, new IOException("dial closed"));
        }
    }

    private void accept(RawProtobuf response) throws IOException {
        if (!response.text(DIAL_ERROR).isEmpty()) {
            throw new IOException(response.text(DIAL_ERROR));
        }
        if (response.integer(DIAL_RANDOM) != dialId) {
            throw new IOException("a response to another dial");
        }
        connectId = response.integer(DIAL_CONNECT_ID);
        open = true;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        var bytes = (ByteBuf) message;
        var writes = new PromiseCombiner(context.executor());
        while (open && bytes.isReadable()) {
            ByteBuf part = bytes.readSlice(Math.min(bytes.readableBytes(), MAX_SENT_DATA_BYTES));
            writes.add(
                    context.write(
                            DATA.frame(
                                    identified()
                                            .with(
                                                    DATA_BYTES,
                                                    ByteString.copyFrom(part.nioBuffer())))));
        }
        bytes.release();
        if (open) {
            writes.finish(promise);
        } else {
            promise.tryFailure(new ClosedChannelException());
        }
    }

    private RawProtobuf identified() {
        return RawProtobuf.EMPTY.with(CONNECT_ID, connectId);
    }

    /// Waits for the server's answer, because it drops the unread packets of a cancelled call.
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        Channel stream = context.channel();
        var _ = stream.closeFuture().addListener(_ -> promise.trySuccess());
        if (open) {
            open = false;
            var _ = context.writeAndFlush(CLOSE_REQ.frame(identified()));
            stream.config().setAutoRead(true);
            var _ =
                    context.executor()
                            .schedule(
                                    () -> PooledConnection.closeLater(stream.parent()),
                                    CLOSE_TIMEOUT_SECONDS,
                                    TimeUnit.SECONDS);
        }
    }

    /// HTTP/2 inside the tunnel would take the events of this stream for its own.
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        ReferenceCountUtil.release(event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (open) {
            context.fireExceptionCaught(OutboundErrors.of(cause));
        }
        end(context, cause);
    }

    /// @param cause fails the dial if that is still under way
    private void end(ChannelHandlerContext context, Throwable cause) {
        open = false;
        opened.completeExceptionally(cause);
        var _ = context.close();
    }

    /// Passes on the body of the response.
    private final class Frames extends SimpleChannelInboundHandler<Http2StreamFrame> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame) {
            if (frame instanceof Http2DataFrame data) {
                context.fireChannelRead(data.content().retain());
            } else if (frame instanceof Http2HeadersFrame last && last.isEndStream()) {
                end(
                        context,
                        new IOException(
                                "rpc error: code = %s desc = %s"
                                        .formatted(
                                                last.headers().get("grpc-status", ""),
                                                last.headers().get("grpc-message", ""))));
            }
        }
    }

    /// The last handler of the connection to the proxy.
    private final class Connection extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            var stream = new Http2StreamChannelBootstrap(context.channel()).open();
            var _ =
                    stream.addListener(_ -> {
                        if (stream.isSuccess()) {
                            call(stream.getNow());
                        } else {
                            end(context, stream.cause());
                        }
                    });
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            opened.completeExceptionally(new EOFException("EOF"));
        }

        /// The stream still delivers what it has received.
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            opened.completeExceptionally(cause);
            var _ = context.close();
        }
    }
}
