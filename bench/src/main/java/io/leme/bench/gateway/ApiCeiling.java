package io.leme.bench.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.leme.common.lifecycle.Closer;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.ExternalApiServer;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.LocalTlsServer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An API server within this process that does nothing: it answers every request with an object of
/// the size of a pod.
final class ApiCeiling extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final byte[] OBJECT =
            "{\"metadata\":{\"name\":\"node-000000\",\"resourceVersion\":\"1\",\"filler\":\"%s\"}}"
                    .formatted("x".repeat(3000))
                    .getBytes(US_ASCII);

    private ApiCeiling() {}

    /// @param parent directory for its keys
    /// @param closer ends it
    static ApiServer start(HttpProtocol protocol, Path parent, Closer closer) throws IOException {
        Path data = closer.add(DataDirectory.create(parent)).path();
        var keys = PkiDirectory.open(data, Clock.systemUTC(), new SecureRandom());
        var server = closer.add(new LocalTlsServer(protocol, keys, each -> serve(protocol, each)));
        return new ExternalApiServer(server.endpoint(), List.of(), Map.of(), Optional.of(closer));
    }

    private static void serve(HttpProtocol protocol, ChannelPipeline connection) {
        if (protocol == HttpProtocol.HTTP_1_1) {
            answer(connection.addLast(new HttpServerCodec()));
            return;
        }
        var streams =
                new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel stream) {
                        answer(
                                stream.pipeline()
                                        .addLast(new Http2StreamFrameToHttpObjectCodec(true)));
                    }
                };
        connection.addLast(
                Http2FrameCodecBuilder.forServer().build(), new Http2MultiplexHandler(streams));
    }

    private static void answer(ChannelPipeline requests) {
        requests.addLast(new HttpObjectAggregator(MAX_BODY_BYTES), new ApiCeiling());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        boolean creates = request.method().equals(HttpMethod.POST);
        var status = creates ? HttpResponseStatus.CREATED : HttpResponseStatus.OK;
        ByteBuf body = Unpooled.wrappedBuffer(OBJECT);
        var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, body);
        response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, OBJECT.length);
        var _ = context.writeAndFlush(response);
    }
}
