package io.leme.gateway.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.machinery.clock.WaitLimit;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.util.AsciiString;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// One request and its response, on a connection of HTTP/1.1 or a stream of HTTP/2. However it
/// ends, it releases its connection once.
///
/// Threads: the caller's sends and waits; all else runs on that of the connection.
final class OutboundCall extends SimpleChannelInboundHandler<Object> {
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int FIRST_FINAL_STATUS = 200;

    private final PooledConnection connection;
    private final boolean reused;
    private final OutboundRequest request;
    private final InboundBody body;
    private final CompletableFuture<OutboundResponse<InboundBody>> response =
            new CompletableFuture<>();
    private volatile boolean repeatable;

    /// The connection or the stream, once the request is on its way.
    private @Nullable Channel channel;

    private @Nullable IOException reset;
    private boolean written;
    private boolean keepAlive;
    private boolean ended;

    /// @param connection reserved for this request
    /// @param reused whether it was made for an earlier one
    OutboundCall(PooledConnection connection, boolean reused, OutboundRequest request) {
        this.connection = connection;
        this.reused = reused;
        this.request = request;
        this.body =
                new InboundBody(
                        () -> later(this::readIfRoom),
                        () -> later(() -> end(new IOException("context canceled"))));
    }

    /// Waits for the header of the response.
    OutboundResponse<InboundBody> send(WaitLimit limit) throws IOException, InterruptedException {
        later(this::open);
        try {
            return OutboundErrors.await(response, limit);
        } catch (IOException | InterruptedException failure) {
            body.close();
            throw failure;
        }
    }

    /// After a failure, whether Go would send the request again: the server can't have acted on it,
    /// or it changes nothing and an old connection has failed.
    boolean mayBeRepeated() {
        return repeatable;
    }

    private void later(Runnable task) {
        connection.channel().eventLoop().execute(task);
    }

    private void open() {
        if (!connection.channel().isActive()) {
            refused(new EOFException("http: server closed idle connection"));
        } else if (connection.isHttp2()) {
            var stream = new Http2StreamChannelBootstrap(connection.channel()).handler(this).open();
            var _ =
                    stream.addListener(_ -> {
                        if (stream.isSuccess()) {
                            write(stream.getNow());
                        } else {
                            refused(stream.cause());
                        }
                    });
        } else {
            connection.add(this);
            write(connection.channel());
        }
    }

    private void write(Channel target) {
        channel = target;
        try {
            ByteBuf content = Unpooled.wrappedBuffer(request.body().toArray(byte[][]::new));
            ChannelFuture last =
                    connection.isHttp2()
                            ? writeHttp2(target, content)
                            : writeHttp1(target, content);
            var _ = last.addListener(result -> written = result.isSuccess());
            target.flush();
        } catch (RuntimeException invalid) {
            end(OutboundErrors.of(invalid));
        }
    }

    private ChannelFuture writeHttp1(Channel target, ByteBuf content) {
        HttpUrl url = request.url();
        Optional<HttpUrl> proxy = connection.route().forwardingProxy();
        var message =
                new DefaultFullHttpRequest(
                        HttpVersion.HTTP_1_1,
                        HttpMethod.valueOf(request.method()),
                        proxy.isPresent() ? url.toString() : url.target(),
                        content);
        message.headers().add("Host", url.authority());
        request.sentFields()
                .forEach(each ->
                        message.headers().add(capitalized(each.getKey()), bytes(each.getValue())));
        proxy.flatMap(HttpUrl::user)
                .ifPresent(user -> message.headers().add("Proxy-Authorization", user.basic()));
        return target.write(message);
    }

    private ChannelFuture writeHttp2(Channel stream, ByteBuf content) {
        HttpUrl url = request.url();
        Http2Headers header =
                new DefaultHttp2Headers()
                        .method(request.method())
                        .scheme(url.scheme())
                        .authority(url.authority())
                        .path(url.target());
        request.sentFields()
                .forEach(each ->
                        header.add(each.getKey().toLowerCase(Locale.ROOT), bytes(each.getValue())));
        ChannelFuture first =
                stream.write(new DefaultHttp2HeadersFrame(header, !content.isReadable()));
        if (first.cause() != null) {
            // The server is going away, or has no stream left.
            refused(first.cause());
        }
        return content.isReadable()
                ? stream.write(new DefaultHttp2DataFrame(content, true))
                : first;
    }

    /// As Go writes names, on which simple servers rely.
    private static String capitalized(String name) {
        char[] letters = name.toLowerCase(Locale.ROOT).toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (i == 0 || letters[i - 1] == '-') {
                letters[i] = Character.toUpperCase(letters[i]);
            }
        }
        return new String(letters);
    }

    /// Netty would write `?` for a character beyond Latin-1, which makes the name of another user.
    private static AsciiString bytes(String value) {
        return new AsciiString(value.trim().getBytes(UTF_8), false);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) throws IOException {
        switch (message) {
            case HttpObject part when part.decoderResult().isFailure() ->
                    throw new IOException("malformed HTTP response", part.decoderResult().cause());
            case HttpResponse header -> {
                keepAlive = HttpUtil.isKeepAlive(header);
                receiveHeader(header.status().code(), header.headers()::iteratorCharSequence);
            }
            case HttpContent part -> receive(part.content(), part instanceof LastHttpContent);
            case Http2HeadersFrame frame -> {
                if (!response.isDone()) {
                    receiveHeader(
                            Integer.parseInt(String.valueOf(frame.headers().status())),
                            frame.headers());
                }
                receive(Unpooled.EMPTY_BUFFER, frame.isEndStream());
            }
            case Http2DataFrame frame -> receive(frame.content(), frame.isEndStream());
            default -> {}
        }
    }

    /// Skips interim responses, such as `103 Early Hints`.
    private void receiveHeader(int status, Iterable<Map.Entry<CharSequence, CharSequence>> header)
            throws IOException {
        if (status == SWITCHING_PROTOCOLS) {
            throw new IOException("an upgrade that was not requested");
        }
        if (status >= FIRST_FINAL_STATUS) {
            List<Map.Entry<String, String>> fields = new ArrayList<>();
            for (var each : header) {
                fields.add(
                        Map.entry(
                                each.getKey().toString().toLowerCase(Locale.ROOT),
                                each.getValue().toString()));
            }
            response.complete(new OutboundResponse<>(request.url(), status, fields, body));
        }
    }

    private void receive(ByteBuf content, boolean last) {
        if (ended || !response.isDone()) {
            return;
        }
        body.add(ByteBufUtil.getBytes(content));
        if (last) {
            end(null);
        }
        readIfRoom();
    }

    private void readIfRoom() {
        if (!ended && channel != null) {
            channel.config().setAutoRead(body.hasRoom());
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof Http2GoAwayFrame) {
            // Only the streams that the server has not begun get this event.
            refused(new IOException("http2: server sent GOAWAY"));
        } else if (event instanceof Http2ResetFrame frame) {
            // It may overtake a complete response that waits to be read, so it ends nothing yet.
            reset = new IOException("stream error: " + Http2Error.valueOf(frame.errorCode()));
            if (frame.errorCode() == Http2Error.REFUSED_STREAM.code()) {
                refused(reset);
            }
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        broken(OutboundErrors.of(cause));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        String text = response.isDone() ? "unexpected EOF" : "EOF";
        IOException closed = reused ? new LostConnectionException(text) : new EOFException(text);
        broken(reset == null ? connection.failure().orElse(closed) : reset);
        context.fireChannelInactive();
    }

    private void refused(Throwable cause) {
        repeatable = true;
        connection.retire();
        end(connection.failure().orElseGet(() -> OutboundErrors.of(cause)));
    }

    private void broken(IOException cause) {
        if (reused && request.isReplayable() && cause instanceof LostConnectionException) {
            repeatable = true;
        }
        end(cause);
    }

    /// Releases the connection before the caller learns of the end, for its next request.
    private void end(@Nullable IOException failure) {
        if (ended) {
            return;
        }
        ended = true;
        if (channel != null && connection.isHttp2()) {
            // By then a complete stream has closed by itself; any other is reset.
            PooledConnection.closeLater(channel);
        } else if (channel != null && failure == null && keepAlive && written) {
            channel.pipeline().remove(this);
            channel.config().setAutoRead(true);
        } else {
            connection.retire();
        }
        connection.release();
        body.end(failure);
        if (failure != null) {
            response.completeExceptionally(failure);
        }
    }
}
