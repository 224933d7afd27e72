package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.AggregatedHttpRequest;
import com.linecorp.armeria.common.ContentTooLargeException;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpObject;
import com.linecorp.armeria.common.HttpRequest;
import io.leme.common.http2.RequestJoiner;
import io.leme.gateway.http.BodyStream;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/// Reads the body of a request on demand, and waits for it. Its bytes are charged before they are
/// read.
///
/// Threads: the event loop may prefetch a small body, before the worker starts.
final class RequestBodyReader implements BodyStream {
    static final String TOO_LARGE =
            "Request entity too large: limit is " + ArmeriaServer.MAX_BODY_BYTES;

    /// Larger bodies are not read before the caller is authenticated.
    private static final int SMALL_BYTES = 64 * 1024;

    private final HttpRequest request;
    private final Reservation memory;
    private final IntConsumer widen;
    private @Nullable CompletableFuture<AggregatedHttpRequest> prefetched;
    private byte @Nullable [] body;
    private @Nullable BodyParts parts;

    /// @param widen adds the given number of bytes to the request's flow-control window
    RequestBodyReader(HttpRequest request, Reservation memory, IntConsumer widen) {
        this.widen = widen;
        this.request = request;
        this.memory = memory;
    }

    /// Begins to read a body that may be kept for a caller who is still unknown.
    ///
    /// @return whether it is such a body
    boolean prefetch() {
        long bytes = request.headers().contentLength();
        if (bytes > 0 && bytes <= SMALL_BYTES && memory.tryCharge(bytes)) {
            prefetched = request.aggregate();
        }
        return prefetched != null;
    }

    /// Lets the first parts of a body without a length arrive, which flow control has admitted.
    void readAhead() {
        var _ = parts();
    }

    private BodyParts parts() {
        if (parts == null) {
            parts = BodyParts.of(request);
        }
        return parts;
    }

    @Override
    public byte @Nullable [] nextPart() throws InterruptedException {
        try {
            return parts().next();
        } catch (ExecutionException e) {
            throw ApiErrors.badRequest("the request's body did not arrive: " + e.getCause());
        }
    }

    @Override
    public byte[] get() {
        return get(ArmeriaServer.MAX_BODY_BYTES);
    }

    @Override
    public byte[] get(int maxBytes) {
        try {
            if (body == null) {
                body =
                        prefetched == null
                                ? readParts(Math.min(maxBytes, ArmeriaServer.MAX_BODY_BYTES))
                                : await(prefetched).content().array();
            }
            return body;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiErrors.timeout("the request's body did not arrive in time");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ApiException refusal) {
                throw refusal;
            }
            if (e.getCause() instanceof ContentTooLargeException) {
                throw ApiErrors.tooLarge(TOO_LARGE);
            }
            throw ApiErrors.badRequest("the request's body did not arrive: " + e.getCause());
        } finally {
            memory.clientResponded();
        }
    }

    /// Releases the body, which a slow reader of the response would keep in memory otherwise.
    void release() {
        body = null;
        prefetched = null;
    }

    private <T> T await(CompletableFuture<T> arrival)
            throws InterruptedException, ExecutionException {
        if (!arrival.isDone()) {
            memory.awaitClient();
        }
        return arrival.get();
    }

    /// A body that is too large is read to its end and dropped, so that the client gets the
    /// refusal. So is one that exceeds the length for which its window was widened, because that
    /// window would fill, uncharged, while the body waits for more memory.
    private byte[] readParts(int maxBytes) throws InterruptedException, ExecutionException {
        if (request.isEmpty()) {
            return new byte[0];
        }
        long announced = request.headers().contentLength();
        BodyParts source = parts();
        byte[] bytes = {};
        int size = 0;
        int limit = maxBytes;
        memory.awaitClient();
        for (byte[] part = source.next(); part != null; part = source.next()) {
            if (size == 0 && announced < 0 && ArmeriaService.isGrpc(request.headers())) {
                announced = RequestJoiner.announcedBytes(Unpooled.wrappedBuffer(part));
            }
            int end = size + part.length;
            if (Math.max(end, announced) <= limit) {
                if (end > bytes.length) {
                    bytes = grown(bytes, end <= announced ? (int) announced : 2 * end);
                    if (end < announced && announced > ArmeriaServer.WINDOW_BYTES) {
                        limit = (int) announced;
                        widen.accept(limit);
                        source.requestAhead(limit - end);
                    }
                }
                System.arraycopy(part, 0, bytes, size, part.length);
            }
            // A client that sends a few bytes at a time counts as stalled.
            if (end / SMALL_BYTES > size / SMALL_BYTES) {
                memory.clientProgressed();
            }
            size = end;
        }
        if (Math.max(size, announced) > maxBytes) {
            throw ApiErrors.tooLarge(TOO_LARGE);
        }
        if (size > limit) {
            throw ApiErrors.badRequest(
                    "the request's body is longer than the %d bytes that it announces"
                            .formatted(limit));
        }
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }

    private byte[] grown(byte[] bytes, int length) {
        memory.clientResponded();
        if (length > SMALL_BYTES) {
            memory.chargeLarge(length - bytes.length);
        } else {
            memory.charge(length - bytes.length);
        }
        memory.awaitClient();
        return Arrays.copyOf(bytes, length);
    }

    /// The body of a request, part by part. Armeria reads ahead only as far as its flow control
    /// allows.
    ///
    /// Threads: the event loop delivers, and one thread reads.
    static final class BodyParts implements Subscriber<HttpObject> {
        private static final int PARTS_AHEAD = 4;

        private final CompletableFuture<Subscription> subscription = new CompletableFuture<>();

        /// Holds the requested parts at most, and an empty element at the end.
        private final BlockingQueue<Optional<byte[]>> parts = new LinkedBlockingQueue<>();

        private volatile @Nullable Throwable failure;
        private volatile boolean complete;

        /// The number of parts requested beyond [#PARTS_AHEAD]. Only the reading thread uses it.
        private int prepaid;

        private BodyParts() {}

        static BodyParts of(HttpRequest request) {
            var parts = new BodyParts();
            request.subscribe(parts);
            return parts;
        }

        /// Waits for the next part; null at the end.
        byte @Nullable [] next() throws InterruptedException, ExecutionException {
            Optional<byte[]> part = parts.take();
            if (failure != null) {
                throw new ExecutionException(failure);
            }
            if (prepaid > 0) {
                prepaid--;
            } else if (!complete) {
                subscription.get().request(1);
            }
            return part.orElse(null);
        }

        /// Requests enough parts for `bytes` in one call, because each call wakes the event loop.
        void requestAhead(int bytes) throws InterruptedException, ExecutionException {
            prepaid = Math.ceilDiv(bytes, Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE);
            subscription.get().request(prepaid);
        }

        @Override
        public void onSubscribe(Subscription opened) {
            subscription.complete(opened);
            opened.request(PARTS_AHEAD);
        }

        @Override
        public void onNext(HttpObject part) {
            parts.add(Optional.of(part instanceof HttpData data ? data.array() : new byte[0]));
        }

        @Override
        public void onError(Throwable cause) {
            failure = cause;
            onComplete();
        }

        @Override
        public void onComplete() {
            complete = true;
            parts.add(Optional.empty());
        }
    }
}
