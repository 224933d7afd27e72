package io.leme.gateway.http.engine;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Takes the targets of requests for keys past Armeria, which refuses `..` and escaped control
/// characters: a key is any bytes, and no file or server is ever found by its name. Such a target
/// is put into base64 before Armeria parses it, and restored afterwards.
///
/// Threads: the event loop of one connection.
final class KeyTargets extends ChannelInboundHandlerAdapter {
    /// No namespace has this name.
    private static final String WRAPPED = "/kv/-/";

    private static final Pattern ONE = Pattern.compile("/(kv|leases|locks)/[^/]+/.+");
    private static final Pattern INVALID_ESCAPE = Pattern.compile("%(?![0-9a-fA-F]{2})");

    /// Armeria chooses the protocol by so many bytes, and adds its decoder then.
    private int undecidedBytes = Integer.BYTES;

    private final Consumer<ChannelHandlerContext> onHttp2;

    /// @param onHttp2 gets the context of Armeria's handler, if the connection speaks HTTP/2
    KeyTargets(Consumer<ChannelHandlerContext> onHttp2) {
        this.onHttp2 = onHttp2;
    }

    /// The target as the client has sent it.
    static String unwrapped(String target) {
        if (!target.startsWith(WRAPPED)) {
            return target;
        }
        try {
            String sent =
                    new String(
                            Base64.getUrlDecoder().decode(target.substring(WRAPPED.length())),
                            StandardCharsets.ISO_8859_1);
            return needsWrapping(sent) ? sent : target;
        } catch (IllegalArgumentException notBase64) {
            return target;
        }
    }

    /// Whether a path names one key, lease or lock.
    static boolean namesOne(String path) {
        return ONE.matcher(path).matches() && !path.startsWith(WRAPPED);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var bytes = (ByteBuf) message;
        int first = Math.min(undecidedBytes, bytes.readableBytes());
        undecidedBytes -= first;
        context.fireChannelRead(bytes.readRetainedSlice(first));
        if (undecidedBytes == 0) {
            install(context.pipeline());
            context.pipeline().remove(this);
        }
        context.fireChannelRead(bytes);
    }

    private void install(ChannelPipeline pipeline) {
        Http2ConnectionHandler http2 = pipeline.get(Http2ConnectionHandler.class);
        if (http2 != null) {
            http2.decoder().frameListener(new OfHttp2(http2.decoder().frameListener()));
            onHttp2.accept(pipeline.context(http2));
            return;
        }
        pipeline.toMap()
                .forEach((name, handler) -> {
                    if (handler.getClass().getSimpleName().equals("Http1RequestDecoder")) {
                        pipeline.addBefore(name, null, new OfHttp1());
                    }
                });
    }

    private static boolean needsWrapping(String target) {
        return (target.startsWith("/kv/") || target.startsWith("/locks/"))
                && (target.contains("..") || target.indexOf('%') >= 0)
                && !INVALID_ESCAPE.matcher(target).find();
    }

    private static String wrapped(String target) {
        return WRAPPED
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(target.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static final class OfHttp1 extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof io.netty.handler.codec.http.HttpRequest request
                    && needsWrapping(request.uri())) {
                request.setUri(wrapped(request.uri()));
            }
            context.fireChannelRead(message);
        }
    }

    private static final class OfHttp2 extends Http2FrameListenerDecorator {
        OfHttp2(Http2FrameListener armeria) {
            super(armeria);
        }

        /// Netty calls this overload for all headers, also for those without a priority.
        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int stream,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean endOfStream)
                throws Http2Exception {
            CharSequence target = headers.path();
            if (target != null && needsWrapping(target.toString())) {
                headers.path(wrapped(target.toString()));
            }
            super.onHeadersRead(
                    context, stream, headers, dependency, weight, exclusive, padding, endOfStream);
        }
    }
}
