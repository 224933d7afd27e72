package io.leme.testbed.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameStream;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLPeerUnverifiedException;

/// Answers the requests of one HTTP/2 connection, by their path:
///
/// - `/client`: the subject of the client's certificate
/// - `/large`: [#LARGE_BYTES] bytes
/// - `/wait`: nothing, until the next request is answered
/// - `/never`: nothing
/// - `/reset`: the reset of the stream, after half of a response
/// - `/close`: the end of the connection, after half of a response
/// - others: method, path, credentials and body of the request
final class Http2Answers extends ChannelInboundHandlerAdapter {
    /// More than the windows of the stream and of a connection without changed settings.
    static final int LARGE_BYTES = 9 << 20;

    private final Map<Http2FrameStream, Http2Headers> heads = new HashMap<>();
    private final List<Http2FrameStream> waiting = new ArrayList<>();

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        try {
            if (message instanceof Http2HeadersFrame head) {
                heads.put(head.stream(), head.headers());
                if (head.isEndStream()) {
                    answer(context, head.stream(), "");
                }
            } else if (message instanceof Http2DataFrame data && data.isEndStream()) {
                String body = data.content().toString(StandardCharsets.UTF_8);
                answer(context, data.stream(), body);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void answer(ChannelHandlerContext context, Http2FrameStream stream, String body)
            throws SSLPeerUnverifiedException {
        Http2Headers head = heads.remove(stream);
        switch (head.path().toString()) {
            case "/client" -> {
                SslHandler tls = context.pipeline().get(SslHandler.class);
                respond(context, stream, tls.engine().getSession().getPeerPrincipal().getName());
            }
            case "/large" -> respond(context, stream, "x".repeat(LARGE_BYTES));
            case "/wait" -> waiting.add(stream);
            case "/never" -> {}
            case "/reset" -> {
                begin(context, stream);
                var _ =
                        context.writeAndFlush(
                                new DefaultHttp2ResetFrame(Http2Error.INTERNAL_ERROR)
                                        .stream(stream));
            }
            case "/close" -> {
                begin(context, stream);
                var _ = context.channel().close();
            }
            default ->
                    respond(
                            context,
                            stream,
                            "%s %s %s %s"
                                    .formatted(
                                            head.method(),
                                            head.path(),
                                            head.get("authorization"),
                                            body));
        }
    }

    private static void begin(ChannelHandlerContext context, Http2FrameStream stream) {
        Http2Headers status = new DefaultHttp2Headers().status("200");
        var _ = context.writeAndFlush(new DefaultHttp2HeadersFrame(status).stream(stream));
    }

    private void respond(ChannelHandlerContext context, Http2FrameStream stream, String text) {
        begin(context, stream);
        var _ =
                context.writeAndFlush(
                        new DefaultHttp2DataFrame(
                                        Unpooled.copiedBuffer(text, StandardCharsets.UTF_8), true)
                                .stream(stream));
        List<Http2FrameStream> answered = List.copyOf(waiting);
        waiting.clear();
        answered.forEach(each -> respond(context, each, "waited"));
    }
}
