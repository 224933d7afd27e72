package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpObject;
import com.linecorp.armeria.common.HttpRequest;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/// The body of a request, part by part. Armeria reads ahead only as far as its flow control allows.
///
/// Threads: the event loop delivers, and one thread reads.
final class BodyParts implements Subscriber<HttpObject> {
    private static final int PARTS_AHEAD = 4;

    private final CompletableFuture<Subscription> subscription = new CompletableFuture<>();

    /// Holds the requested parts at most, and an empty element at the end.
    private final BlockingQueue<Optional<byte[]>> parts = new LinkedBlockingQueue<>();

    private volatile @Nullable Throwable failure;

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
        subscription.get().request(1);
        return part.orElse(null);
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
        parts.add(Optional.empty());
    }
}
