package io.leme.bench.gateway;

import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.ExternalApiServer;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.LocalTlsServer;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.HttpConversionUtil.ExtensionHeaderNames;
import io.netty.handler.codec.http2.HttpToHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.InboundHttp2ToHttpAdapterBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An API server within this process that does nothing: it answers every request with an object of
/// the size of a pod.
final class ApiCeiling {
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final byte[] OBJECT =
            "{\"metadata\":{\"name\":\"node-000000\",\"resourceVersion\":\"1\",\"filler\":\"%s\"}}"
                    .formatted("x".repeat(3000))
                    .getBytes(StandardCharsets.US_ASCII);

    private ApiCeiling() {}

    /// @param parent directory for its keys
    static ApiServer start(HttpProtocol protocol, Path parent)
            throws IOException, InterruptedException {
        return Startup.run(closer -> {
            Path data = closer.add(DataDirectory.create(parent)).path();
            var keys = PkiDirectory.open(data, Clock.systemUTC(), new SecureRandom());
            var server =
                    closer.add(
                            new LocalTlsServer(
                                    protocol, keys, pipeline -> addHandlers(protocol, pipeline)));
            return new ExternalApiServer(
                    server.endpoint(), List.of(), Map.of(), Optional.of(closer));
        });
    }

    private static void addHandlers(HttpProtocol protocol, ChannelPipeline pipeline) {
        switch (protocol) {
            case HTTP_1_1 ->
                    pipeline.addLast(
                            new HttpServerCodec(), new HttpObjectAggregator(MAX_BODY_BYTES));
            case HTTP_2 -> {
                var connection = new DefaultHttp2Connection(true);
                pipeline.addLast(
                        new HttpToHttp2ConnectionHandlerBuilder()
                                .connection(connection)
                                .frameListener(
                                        new InboundHttp2ToHttpAdapterBuilder(connection)
                                                .maxContentLength(MAX_BODY_BYTES)
                                                .build())
                                .build());
            }
        }
        pipeline.addLast(new Answers());
    }

    private static final class Answers extends SimpleChannelInboundHandler<FullHttpRequest> {
        private static final CharSequence STREAM = ExtensionHeaderNames.STREAM_ID.text();

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            boolean creates = request.method().equals(HttpMethod.POST);
            FullHttpResponse response =
                    new DefaultFullHttpResponse(
                            HttpVersion.HTTP_1_1,
                            creates ? HttpResponseStatus.CREATED : HttpResponseStatus.OK,
                            Unpooled.wrappedBuffer(OBJECT));
            response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, OBJECT.length);
            String stream = request.headers().get(STREAM);
            if (stream != null) {
                response.headers().set(STREAM, stream);
            }
            var _ = context.writeAndFlush(response);
        }
    }
}
