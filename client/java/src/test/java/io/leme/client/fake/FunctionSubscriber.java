package io.leme.client.fake;

import io.leme.client.watch.WatchEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/// Passes events to a function and the last signal to a future. It requests nothing by itself.
public final class FunctionSubscriber implements Flow.Subscriber<WatchEvent> {
    private final CompletableFuture<Flow.Subscription> subscribed = new CompletableFuture<>();
    private final Consumer<WatchEvent> onEvent;
    private final CompletableFuture<Void> end;

    public FunctionSubscriber(Consumer<WatchEvent> onEvent, CompletableFuture<Void> end) {
        this.onEvent = onEvent;
        this.end = end;
    }

    public Flow.Subscription subscribeTo(Flow.Publisher<WatchEvent> publisher) {
        publisher.subscribe(this);
        return subscribed.join();
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscribed.complete(subscription);
    }

    @Override
    public void onNext(WatchEvent event) {
        onEvent.accept(event);
    }

    @Override
    public void onError(Throwable failure) {
        end.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        end.complete(null);
    }
}
