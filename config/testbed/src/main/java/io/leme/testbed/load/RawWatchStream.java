package io.leme.testbed.load;

import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Watch stream with its own HTTP/2 connection, which parses the responses directly from the
/// received bytes. gRPC's client creates several objects for each response, and at a million
/// responses a second that would take more CPU time than the server under test.
///
/// Responses are parsed on the event loop. The other methods may be called on any thread.
final class RawWatchStream implements AutoCloseable {
    private static final int WINDOW_BYTES = 1 << 20;
    private static final int PREFIX_BYTES = 5;

    private final Channel connection;
    private final Http2StreamChannel stream;
    private final Reader reader;

    interface Listener {
        /// The parser is reused for the next response.
        void onResponse(WatchResponseParser answer);

        void failed(Throwable cause);
    }

    private RawWatchStream(Channel connection, Http2StreamChannel stream, Reader reader) {
        this.connection = connection;
        this.stream = stream;
        this.reader = reader;
    }

    /// @param number of the connection to whose endpoint the stream leads
    /// @param responses number to read before [#readOn] is called
    static RawWatchStream open(
            Connections connections, int number, long responses, Listener listener)
            throws InterruptedException {
        URI endpoint = connections.endpoint(number);
        Http2FrameCodec codec =
                Http2FrameCodecBuilder.forClient()
                        .initialSettings(
                                new Http2Settings()
                                        .pushEnabled(false)
                                        .initialWindowSize(WINDOW_BYTES))
                        .build();
        Channel connection =
                new Bootstrap()
                        .group(connections.eventLoops())
                        .channel(NioSocketChannel.class)
                        .handler(new PipelineInitializer(endpoint, connections.tls(number), codec))
                        .connect(endpoint.getHost(), endpoint.getPort())
                        .sync()
                        .channel();
        connection.eventLoop().submit(() -> enlargeConnectionWindow(codec)).sync();
        Reader reader = new Reader(listener, responses);
        Http2StreamChannel stream =
                new Http2StreamChannelBootstrap(connection).handler(reader).open().sync().getNow();
        var headers =
                new DefaultHttp2Headers()
                        .method(HttpMethod.POST.asciiName())
                        .scheme(endpoint.getScheme())
                        .authority(endpoint.getAuthority())
                        .path("/" + WatchGrpc.getWatchMethod().getFullMethodName())
                        .set("content-type", "application/grpc")
                        .set("te", "trailers");
        stream.writeAndFlush(new DefaultHttp2HeadersFrame(headers)).sync();
        return new RawWatchStream(connection, stream, reader);
    }

    /// Enlarges the flow control window of the connection, which HTTP/2 settings do not change.
    private static Void enlargeConnectionWindow(Http2FrameCodec codec) throws Http2Exception {
        Http2Connection known = codec.connection();
        known.local().flowController().incrementWindowSize(known.connectionStream(), WINDOW_BYTES);
        return null;
    }

    void send(WatchRequest request) {
        byte[] message = request.toByteArray();
        ByteBuf framed = stream.alloc().buffer(PREFIX_BYTES + message.length);
        framed.writeByte(0).writeInt(message.length).writeBytes(message);
        var _ = stream.writeAndFlush(new DefaultHttp2DataFrame(framed));
    }

    /// Reads all further responses.
    void readOn() {
        stream.eventLoop().execute(() -> reader.readOn(stream));
    }

    @Override
    public void close() {
        reader.closed = true;
        var _ = connection.close();
    }

    private static final class PipelineInitializer extends ChannelInitializer<Channel> {
        private final URI endpoint;
        private final Optional<SslContext> tls;
        private final Http2FrameCodec codec;

        PipelineInitializer(URI endpoint, Optional<SslContext> tls, Http2FrameCodec codec) {
            this.endpoint = endpoint;
            this.tls = tls;
            this.codec = codec;
        }

        @Override
        protected void initChannel(Channel channel) {
            // The server's certificate is verified for this host.
            tls.map(context ->
                            context.newHandler(
                                    channel.alloc(), endpoint.getHost(), endpoint.getPort()))
                    .ifPresent(channel.pipeline()::addLast);
            channel.pipeline().addLast(codec, new Http2MultiplexHandler(new PushRejector()));
        }
    }

    private static final class PushRejector extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel channel) {
            throw new IllegalStateException("the server opened a stream");
        }
    }

    /// Splits the bytes of the stream into gRPC messages. An incomplete message stays in `bytes`.
    private static final class Reader extends SimpleChannelInboundHandler<Http2StreamFrame> {
        private static final int FIRST_BYTES = 64 * 1024;

        private final Listener listener;
        private final WatchResponseParser parser = new WatchResponseParser();
        private byte[] bytes = new byte[FIRST_BYTES];
        private int length;
        private long responsesToRead;
        private volatile boolean closed;

        Reader(Listener listener, long responsesToRead) {
            this.listener = listener;
            this.responsesToRead = responsesToRead;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame)
                throws IOException {
            switch (frame) {
                case Http2DataFrame data -> {
                    add(data.content());
                    read(context.channel());
                }
                case Http2HeadersFrame headers when headers.isEndStream() ->
                        ended("the server ended a watch stream: " + headers.headers());
                case Http2ResetFrame reset -> ended("a watch stream was reset: " + reset);
                default -> {}
            }
        }

        private void add(ByteBuf more) {
            int count = more.readableBytes();
            if (length + count > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + count));
            }
            more.readBytes(bytes, length, count);
            length += count;
        }

        private void read(Channel channel) throws IOException {
            int next = 0;
            while (responsesToRead > 0 && length - next >= PREFIX_BYTES) {
                int size = ByteBuffer.wrap(bytes).getInt(next + 1);
                if (length - next - PREFIX_BYTES < size) {
                    break;
                }
                parser.read(bytes, next + PREFIX_BYTES, size);
                next += PREFIX_BYTES + size;
                responsesToRead--;
                listener.onResponse(parser);
            }
            System.arraycopy(bytes, next, bytes, 0, length - next);
            length -= next;
            channel.config().setAutoRead(responsesToRead > 0);
        }

        private void readOn(Channel channel) {
            responsesToRead = Long.MAX_VALUE;
            try {
                read(channel);
            } catch (IOException malformed) {
                listener.failed(malformed);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            ended("the connection of a watch stream ended");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (!closed) {
                listener.failed(cause);
            }
        }

        private void ended(@Nullable String why) {
            if (!closed) {
                listener.failed(new IllegalStateException(why));
            }
        }
    }
}
