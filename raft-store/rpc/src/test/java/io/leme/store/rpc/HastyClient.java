package io.leme.store.rpc;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2ChannelDuplexHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2FrameStream;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.util.ReferenceCountUtil;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// An HTTP/2 client that begins requests without an end, and takes them back at any time.
final class HastyClient extends Http2ChannelDuplexHandler implements AutoCloseable {
    private static final byte[] ZEROS = new byte[8 << 20];

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Socket socket = new Socket();
    private final Map<Http2FrameStream, Request> requests = new HashMap<>();
    private ChannelHandlerContext connection;

    /// The status of the answer, whether that was headers only, and whether the server then wanted
    /// no more of the request.
    static final class Request {
        final CompletableFuture<String> status = new CompletableFuture<>();
        final CompletableFuture<Boolean> bodiless = new CompletableFuture<>();
        final CompletableFuture<Http2Error> reset = new CompletableFuture<>();
    }

    static HastyClient connect(int port) throws Exception {
        HastyClient client = new HastyClient();
        var initializer =
                new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channel.pipeline()
                                .addLast(
                                        client.socket,
                                        Http2FrameCodecBuilder.forClient().build(),
                                        client);
                    }
                };
        new Bootstrap()
                .group(client.loop)
                .channel(NioSocketChannel.class)
                .handler(initializer)
                .connect("127.0.0.1", port)
                .get(2, TimeUnit.MINUTES);
        return client;
    }

    @Override
    protected void handlerAdded0(ChannelHandlerContext context) {
        connection = context;
    }

    /// Sends a whole request without a body.
    Request send(String method, String path) {
        Request request = new Request();
        connection
                .executor()
                .execute(() -> {
                    Http2FrameStream stream = newStream();
                    requests.put(stream, request);
                    var headers =
                            new DefaultHttp2Headers().method(method).scheme("http").path(path);
                    var _ =
                            connection.writeAndFlush(
                                    new DefaultHttp2HeadersFrame(headers, true).stream(stream));
                });
        return request;
    }

    /// Sends a POST with so large a body, and its end if it is to be `whole`.
    Request post(String path, int bodyBytes, boolean whole) {
        Request request = new Request();
        connection.executor().execute(() -> post(path, bodyBytes, whole, request));
        return request;
    }

    private Http2FrameStream post(String path, int bodyBytes, boolean whole, Request request) {
        Http2FrameStream stream = newStream();
        requests.put(stream, request);
        var headers = new DefaultHttp2Headers().method("POST").scheme("http").path(path);
        var body = new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(ZEROS, 0, bodyBytes), whole);
        var _ = connection.write(new DefaultHttp2HeadersFrame(headers).stream(stream));
        var _ = connection.writeAndFlush(body.stream(stream));
        return stream;
    }

    /// Sends a POST with so large a body, which ends with trailers.
    Request postWithTrailers(String path, int bodyBytes) {
        Request request = new Request();
        connection
                .executor()
                .execute(() -> {
                    Http2FrameStream stream = post(path, bodyBytes, false, request);
                    var trailers = new DefaultHttp2Headers().set("checksum", "0");
                    var _ =
                            connection.writeAndFlush(
                                    new DefaultHttp2HeadersFrame(trailers, true).stream(stream));
                });
        return request;
    }

    /// The request, its end and its reset reach the server at once.
    void postAndReset(String path) {
        connection
                .executor()
                .execute(() -> {
                    socket.holds = true;
                    reset(post(path, 0, true, new Request()));
                    socket.holds = false;
                    connection.flush();
                });
    }

    void resetAll() {
        connection.executor().execute(() -> requests.keySet().forEach(this::reset));
    }

    private void reset(Http2FrameStream stream) {
        var _ =
                connection.writeAndFlush(
                        new DefaultHttp2ResetFrame(Http2Error.CANCEL).stream(stream));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        switch (frame) {
            case Http2HeadersFrame answer -> {
                Request request = requests.get(answer.stream());
                request.bodiless.complete(answer.isEndStream());
                request.status.complete(answer.headers().status().toString());
            }
            case Http2ResetFrame reset ->
                    requests.get(reset.stream())
                            .reset
                            .complete(Http2Error.valueOf(reset.errorCode()));
            default -> {
                // Settings, and bodies of answers.
            }
        }
        ReferenceCountUtil.release(frame);
    }

    @Override
    public void close() {
        var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /// Sends nothing while it holds.
    private static final class Socket extends ChannelOutboundHandlerAdapter {
        private boolean holds;

        @Override
        public void flush(ChannelHandlerContext context) {
            if (!holds) {
                context.flush();
            }
        }
    }
}
