package io.leme.store.follow;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Lets concurrent callers share a round trip to the source. A caller gets only a round that begins
/// after its call, as with Raft's read index. Thread-safe.
final class SharedBarrier {
    private final Runnable round;
    private final Executor threads;
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private @Nullable CompletableFuture<Void> next;

    SharedBarrier(Runnable round, Executor threads) {
        this.round = round;
        this.threads = threads;
    }

    synchronized CompletableFuture<Void> await() {
        if (next == null) {
            next = running.handle((_, _) -> true).thenRunAsync(this::run, threads);
            running = next;
        }
        return next.copy();
    }

    private void run() {
        synchronized (this) {
            next = null;
        }
        round.run();
    }
}
