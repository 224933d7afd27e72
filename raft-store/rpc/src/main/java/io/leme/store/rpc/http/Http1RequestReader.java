package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.limit.ConnectionAccount;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Collects HTTP/1.1 requests in reserved memory, and passes them on as [Http1Input]. Unlike
/// Netty's aggregator it writes nothing itself, because refusals and `100 Continue` must wait for
/// the responses to earlier requests. Belongs to the connection's event loop.
final class Http1RequestReader extends SimpleChannelInboundHandler<HttpObject> {
    /// Larger heads count as requests, because several may wait for their turn.
    private static final int SMALL_HEAD_BYTES = 8 << 10;

    private final InboundMemory memory;
    private final ConnectionAccount account;

    /// The request that is being received; null while the rest of a refused one is skipped.
    private @Nullable Partial current;

    private static final class Partial {
        private final HttpRequest head;
        private final InboundMemory.Upload upload;
        private ByteString body = ByteString.EMPTY;
        private long reservedBytes;
        private boolean withoutMemory;

        Partial(HttpRequest head, InboundMemory.Upload upload) {
            this.head = head;
            this.upload = upload;
        }

        /// Only a chunked body grows beyond what was reserved at its beginning.
        boolean tryReserve(long bodyBytes) {
            long missing = bodyBytes - reservedBytes;
            reservedBytes = Math.max(reservedBytes, bodyBytes);
            return missing <= 0 || upload.tryGrow(missing);
        }
    }

    Http1RequestReader(InboundMemory memory, ConnectionAccount account) {
        this.account = account;
        this.memory = memory;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        if (message instanceof HttpRequest head) {
            Runnable evict = () -> refuse(context, JsonResponses.tooManyRequests(), false);
            current = new Partial(head, memory.begin(context.executor(), evict));
        }
        if (message.decoderResult().isFailure()) {
            // The decoder reads nothing after an error.
            refuse(context, malformed(message.decoderResult().cause()), false);
        }
        if (current != null && message instanceof HttpRequest) {
            admit(context, current);
        }
        if (current != null && message instanceof HttpContent content) {
            append(context, current, content);
        }
    }

    private void admit(ChannelHandlerContext context, Partial request) {
        HttpRequest head = request.head;
        boolean waits = HttpUtil.is100ContinueExpected(head);
        long bytes =
                HttpUtil.isTransferEncodingChunked(head)
                        ? InboundMemory.MIN_JSON_BYTES
                        : HttpUtil.getContentLength(head, 0L);
        long headBytes = Http1RequestDecoder.bytes(head);
        request.reservedBytes = bytes;
        // A client that waits may send the body after a refusal or not, so nothing can follow it.
        if (!account.serves(head.uri())) {
            refuse(context, JsonResponses.error(StoreError.TOO_MANY_CONNECTIONS), false);
        } else if (hasUnknownExpectation(head)) {
            refuse(context, TextReply.of(HttpResponseStatus.EXPECTATION_FAILED), false);
        } else if (bytes > memory.maxJsonBytes()) {
            refuse(context, HttpEndpoints.TOO_LARGE, !waits);
        } else if (!request.upload.tryGrow(
                bytes + (headBytes > SMALL_HEAD_BYTES ? headBytes : 0))) {
            // Other clients read no response before they have sent the body.
            request.withoutMemory = true;
            request.upload.close();
            if (waits) {
                refuse(context, JsonResponses.tooManyRequests(), false);
            }
        } else if (waits) {
            context.fireChannelRead(new Http1Input.ContinueExpected());
        }
    }

    private void append(ChannelHandlerContext context, Partial request, HttpContent content) {
        boolean last = content instanceof LastHttpContent;
        if (request.withoutMemory) {
            if (last) {
                refuse(context, JsonResponses.tooManyRequests(), true);
            }
            return;
        }
        long bytes = (long) request.body.size() + content.content().readableBytes();
        if (bytes > memory.maxJsonBytes()) {
            refuse(context, HttpEndpoints.TOO_LARGE, false);
            return;
        }
        if (!request.tryReserve(bytes)) {
            refuse(context, JsonResponses.tooManyRequests(), false);
            return;
        }
        request.upload.received(content.content().readableBytes());
        request.body = request.body.concat(ByteString.copyFrom(content.content().nioBuffer()));
        if (last) {
            request.upload.complete();
            pass(context, request, Optional.empty(), true);
        }
    }

    /// Does nothing for the rest of a request that has been refused already.
    private void refuse(ChannelHandlerContext context, TextReply reply, boolean mayKeepAlive) {
        Partial request = current;
        if (request != null) {
            request.upload.close();
            request.body = ByteString.EMPTY;
            pass(context, request, Optional.of(reply), mayKeepAlive);
        }
    }

    private void pass(
            ChannelHandlerContext context,
            Partial request,
            Optional<TextReply> refusal,
            boolean mayKeepAlive) {
        current = null;
        boolean keepAlive = mayKeepAlive && HttpUtil.isKeepAlive(request.head);
        context.fireChannelRead(
                new Http1Input.Request(
                        request.head, request.body, refusal, keepAlive, request.upload));
    }

    private static boolean hasUnknownExpectation(HttpRequest head) {
        String expectation = head.headers().get(HttpHeaderNames.EXPECT);
        return expectation != null && !expectation.equalsIgnoreCase("100-continue");
    }

    private static TextReply malformed(Throwable cause) {
        if (cause instanceof StoreErrorException refused) {
            return JsonResponses.error(refused.error());
        }
        return TextReply.of(
                switch (cause) {
                    case TooLongHttpLineException _ -> HttpResponseStatus.REQUEST_URI_TOO_LONG;
                    case TooLongHttpHeaderException _ ->
                            HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
                    default -> HttpResponseStatus.BAD_REQUEST;
                });
    }

    /// Also called when the connection has closed.
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (current != null) {
            current.upload.close();
        }
    }
}
