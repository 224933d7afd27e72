package io.leme.store.rpc.http;

import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.InboundMemory;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// Reserves memory for the body of each HTTP/1.1 request until its response begins. Without memory
/// the body is skipped, and the request goes on marked as [#REFUSED], so that it is answered in its
/// turn. Belongs to the connection's event loop.
public final class BodyAdmission extends ChannelDuplexHandler {
    static final DecoderResult REFUSED =
            DecoderResult.failure(new StoreErrorException(StoreError.TOO_MANY_REQUESTS));

    private final InboundMemory memory;
    private final int maxBodyBytes;

    /// One for each request without a response, oldest first.
    private final Deque<InboundMemory.Upload> uploads = new ArrayDeque<>();

    private @Nullable HttpRequest skipped;

    public BodyAdmission(InboundMemory memory, int maxBodyBytes) {
        this.memory = memory;
        this.maxBodyBytes = maxBodyBytes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest head) {
            begin(context, head);
        }
        boolean last = message instanceof LastHttpContent;
        if (last && !uploads.isEmpty()) {
            uploads.getLast().complete();
        }
        HttpRequest refused = skipped;
        if (refused == null) {
            context.fireChannelRead(message);
            return;
        }
        ReferenceCountUtil.release(message);
        // Most clients read no response before they have sent the body.
        boolean waits = HttpUtil.is100ContinueExpected(refused);
        if (waits ? message instanceof HttpRequest : last) {
            refuse(context, refused, !waits && HttpUtil.isKeepAlive(refused));
        }
    }

    private static void refuse(ChannelHandlerContext context, HttpRequest head, boolean keepAlive) {
        var marked = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, head.method(), head.uri());
        marked.setDecoderResult(REFUSED);
        HttpUtil.setKeepAlive(marked, keepAlive);
        context.fireChannelRead(marked);
    }

    /// Closes the connection also if the client does not read the refusal, because that frees what
    /// has arrived of the body.
    private void evict(ChannelHandlerContext context, HttpRequest head) {
        skipped = head;
        refuse(context, head, false);
        context.executor()
                .execute(() -> {
                    var _ = context.close();
                });
    }

    private void begin(ChannelHandlerContext context, HttpRequest head) {
        InboundMemory.Upload upload = memory.begin(context.executor(), () -> evict(context, head));
        uploads.add(upload);
        skipped = null;
        if (head.decoderResult().isFailure()) {
            return;
        }
        long bytes =
                HttpUtil.isTransferEncodingChunked(head)
                        ? maxBodyBytes
                        : HttpUtil.getContentLength(head, 0L);
        // The aggregator refuses a longer body by its head alone.
        if (bytes <= maxBodyBytes && !upload.tryGrow(bytes)) {
            upload.close();
            skipped = head;
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof HttpResponse response
                && !response.status().equals(HttpResponseStatus.CONTINUE)
                && !uploads.isEmpty()) {
            uploads.remove().close();
        }
        var _ = context.write(message, promise);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        uploads.forEach(InboundMemory.Upload::close);
        context.fireChannelInactive();
    }
}
