package io.leme.testbed.load;

import com.google.protobuf.CodedInputStream;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2ChannelDuplexHandler;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2FrameStream;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Watch stream with its own HTTP/2 connection, which parses the responses directly from the
/// received bytes. gRPC's client creates several objects for each response, and at a million
/// responses a second that would take more CPU time than the server under test.
///
/// It runs on the event loop of its connection.
final class RawWatchStream extends Http2ChannelDuplexHandler {
    /// The user event after which a stalled stream reads all responses.
    static final Object READ_ON = new Object();

    private static final int WINDOW_BYTES = 1 << 20;
    private static final int PREFIX_BYTES = 5;

    private final URI endpoint;
    private final List<WatchCreateRequest> requests;
    private final WatchStreams owner;

    /// The received bytes that are not parsed yet.
    private final ByteBuf bytes = Unpooled.buffer();

    private @Nullable Http2FrameStream stream;
    private long responsesToRead;
    private int unacknowledgedBytes;

    /// @param responses number to read before [#READ_ON]
    RawWatchStream(
            URI endpoint, List<WatchCreateRequest> requests, long responses, WatchStreams owner) {
        this.endpoint = endpoint;
        this.requests = requests;
        this.responsesToRead = responses;
        this.owner = owner;
    }

    Channel connect(EventLoopGroup loops, Optional<SslContext> tls) throws InterruptedException {
        var settings = new Http2Settings().pushEnabled(false).initialWindowSize(WINDOW_BYTES);
        var codec =
                Http2FrameCodecBuilder.forClient()
                        .initialSettings(settings)
                        .gracefulShutdownTimeoutMillis(0)
                        .build();
        String host = endpoint.getHost();
        var pipeline =
                new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        // The server's certificate is verified for this host.
                        tls.map(context ->
                                        context.newHandler(
                                                channel.alloc(), host, endpoint.getPort()))
                                .ifPresent(channel.pipeline()::addLast);
                        channel.pipeline().addLast(codec, RawWatchStream.this);
                    }
                };
        var bootstrap =
                new Bootstrap().group(loops).channel(NioSocketChannel.class).handler(pipeline);
        return bootstrap.connect(host, endpoint.getPort()).sync().channel();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        var headers =
                new DefaultHttp2Headers()
                        .method(HttpMethod.POST.asciiName())
                        .scheme(endpoint.getScheme())
                        .authority(endpoint.getAuthority())
                        .path("/" + WatchGrpc.getWatchMethod().getFullMethodName())
                        .set("content-type", "application/grpc")
                        .set("te", "trailers");
        ByteBuf body = Unpooled.buffer();
        for (WatchCreateRequest create : requests) {
            byte[] message =
                    WatchRequest.newBuilder().setCreateRequest(create).build().toByteArray();
            body.writeByte(0).writeInt(message.length).writeBytes(message);
        }
        stream = newStream();
        // HTTP/2 settings do not change the flow control window of the connection.
        var _ = context.write(new DefaultHttp2WindowUpdateFrame(WINDOW_BYTES));
        var _ = context.write(new DefaultHttp2HeadersFrame(headers).stream(stream));
        var _ = context.writeAndFlush(new DefaultHttp2DataFrame(body).stream(stream));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) throws IOException {
        try {
            switch (frame) {
                case Http2DataFrame data -> {
                    unacknowledgedBytes += data.initialFlowControlledBytes();
                    bytes.writeBytes(data.content());
                    parse(context);
                }
                case Http2HeadersFrame headers when headers.isEndStream() ->
                        throw new IOException(
                                "the server ended a watch stream: " + headers.headers());
                case Http2ResetFrame reset ->
                        throw new IOException("a watch stream was reset: " + reset);
                default -> {}
            }
        } finally {
            ReferenceCountUtil.release(frame);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws IOException {
        if (READ_ON.equals(event)) {
            responsesToRead = Long.MAX_VALUE;
            parse(context);
            context.flush();
        }
    }

    /// Parses the complete messages. A stalled stream acknowledges no bytes, so its window closes.
    private void parse(ChannelHandlerContext context) throws IOException {
        WatchResponseParser parser = owner.parserAt(System.nanoTime());
        while (responsesToRead > 0 && bytes.isReadable(PREFIX_BYTES)) {
            int start = bytes.readerIndex() + PREFIX_BYTES;
            int size = bytes.getInt(start - Integer.BYTES);
            if (!bytes.isReadable(PREFIX_BYTES + size)) {
                break;
            }
            bytes.readerIndex(start + size);
            responsesToRead--;
            parser.read(CodedInputStream.newInstance(bytes.array(), start, size));
        }
        bytes.discardReadBytes();
        owner.count(parser);
        if (responsesToRead > 0 && unacknowledgedBytes > 0) {
            var _ =
                    context.write(
                            new DefaultHttp2WindowUpdateFrame(unacknowledgedBytes).stream(stream));
            unacknowledgedBytes = 0;
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        owner.failed(new IOException("the connection of a watch stream ended"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        owner.failed(cause);
    }
}
