package io.leme.gateway.webhook;

import io.leme.machinery.clock.WaitLimit;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Reads the body of an answer within a size and a time. The timeout of the JDK's client ends with
/// the header fields, so a server that stalls after them would hold its caller for ever.
public final class BoundedBody implements HttpResponse.BodySubscriber<byte[]> {
    private final HttpResponse.BodySubscriber<byte[]> bytes;
    private final CompletableFuture<Flow.Subscription> subscribed = new CompletableFuture<>();
    private final CompletableFuture<byte[]> body;

    private BoundedBody(long maxBytes, long leftNanos) {
        this.bytes =
                HttpResponse.BodySubscribers.limiting(
                        HttpResponse.BodySubscribers.ofByteArray(), maxBytes);
        this.body = new CompletableFuture<>();
        var _ =
                bytes.getBody()
                        .toCompletableFuture()
                        .orTimeout(leftNanos, TimeUnit.NANOSECONDS)
                        .whenComplete(this::finish);
    }

    /// @param timeout counts from now
    public static HttpResponse.BodyHandler<byte[]> handler(long maxBytes, Duration timeout) {
        var limit = new WaitLimit(timeout);
        return _ -> new BoundedBody(maxBytes, limit.leftNanos());
    }

    private void finish(byte @Nullable [] read, @Nullable Throwable failure) {
        if (failure instanceof TimeoutException) {
            body.completeExceptionally(new HttpTimeoutException("the answer did not end in time"));
            var _ = subscribed.thenAccept(Flow.Subscription::cancel);
        } else if (failure != null) {
            body.completeExceptionally(failure);
        } else {
            body.complete(Objects.requireNonNull(read));
        }
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return body;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        bytes.onSubscribe(subscription);
        subscribed.complete(subscription);
    }

    @Override
    public void onNext(List<ByteBuffer> item) {
        bytes.onNext(item);
    }

    @Override
    public void onError(Throwable failure) {
        bytes.onError(failure);
    }

    @Override
    public void onComplete() {
        bytes.onComplete();
    }
}
