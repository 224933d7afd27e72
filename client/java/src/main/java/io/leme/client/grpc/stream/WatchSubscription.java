package io.leme.client.grpc.stream;

import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/// Passes the events of one watcher to a subscriber, as far as it has requested them.
///
/// The watcher's queue is paused until a batch has been passed on. So the flow control of the
/// stream holds later events back at the server, and no thread waits for demand.
///
/// All calls to the subscriber go through `signals`, whose tasks alone use `undelivered`.
final class WatchSubscription implements Flow.Subscription, WatchListener {
    private final Flow.Subscriber<? super WatchEvent> subscriber;
    private final ListenerQueue signals;
    private final WatchSession session;
    private final AtomicLong demand = new AtomicLong();
    private final Queue<WatchEvent> undelivered = new ArrayDeque<>();
    private volatile boolean ended;

    /// @param newSession creates a watcher without starting it
    WatchSubscription(
            Flow.Subscriber<? super WatchEvent> subscriber,
            Function<WatchListener, WatchSession> newSession,
            Consumer<Runnable> executor) {
        this.subscriber = Objects.requireNonNull(subscriber, "subscriber");
        this.signals = new ListenerQueue(executor, Long.MAX_VALUE, () -> {});
        this.session = newSession.apply(this);
    }

    void start() {
        signal(() -> subscriber.onSubscribe(this));
        try {
            session.start();
        } catch (StoreException closed) {
            onError(closed);
        }
    }

    @Override
    public void request(long count) {
        if (count < 1) {
            fail(new IllegalArgumentException("the requested count is below 1: " + count));
        } else if (demand.getAndUpdate(old -> old + Math.min(count, Long.MAX_VALUE - old)) == 0) {
            signal(this::deliver);
        }
    }

    @Override
    public void cancel() {
        ended = true;
        session.close();
    }

    @Override
    public void onEvents(WatchBatch batch) {
        session.queue().pause();
        signal(() -> {
            undelivered.addAll(batch.events());
            deliver();
        });
    }

    /// Lowers the demand after `onNext`, so that a request from inside it adds no task.
    private void deliver() {
        while (!ended && demand.get() > 0 && !undelivered.isEmpty()) {
            subscriber.onNext(undelivered.remove());
            demand.decrementAndGet();
            if (undelivered.isEmpty()) {
                session.queue().resume();
            }
        }
    }

    @Override
    public void onCompacted(long compactRevision) {
        fail(StoreExceptions.compacted());
    }

    @Override
    public void onError(StoreException error) {
        fail(error);
    }

    @Override
    public void onClosed() {
        signal(() -> {
            ended = true;
            subscriber.onComplete();
        });
    }

    private void fail(Throwable failure) {
        signal(() -> {
            cancel();
            subscriber.onError(failure);
        });
    }

    private void signal(Runnable call) {
        signals.add(0, () -> callSubscriber(call));
        signals.drain();
    }

    /// Ends the subscription if the subscriber throws, as `SubmissionPublisher` does.
    private void callSubscriber(Runnable call) {
        if (ended) {
            return;
        }
        try {
            call.run();
        } catch (RuntimeException | Error thrown) {
            if (ended) {
                throw thrown;
            }
            cancel();
            subscriber.onError(WatchSession.listenerFailed(thrown));
        }
    }
}
