package io.leme.client.concurrency;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// The end of a session, a lock or a leadership. Each caller that waits for it is told on a thread
/// of its own, so that one that blocks keeps neither the others nor the reporter waiting.
///
/// Threads: any.
final class Loss {
    private static final Duration CALLBACK_WAIT = Duration.ofSeconds(1);

    private final CompletableFuture<Void> happened = new CompletableFuture<>();
    private final Queue<CompletableFuture<Void>> callers = new ConcurrentLinkedQueue<>();
    private final Set<Loss> parts = ConcurrentHashMap.newKeySet();

    /// For stages of this package, which do not block.
    CompletableFuture<Void> happened() {
        return happened;
    }

    /// For a caller.
    CompletableFuture<Void> newFuture() {
        var future = new CompletableFuture<Void>();
        if (!happened.isDone()) {
            callers.add(future);
        }
        if (happened.isDone()) {
            future.complete(null);
        }
        return future;
    }

    /// A loss that happens with this one at the latest.
    Loss newPart() {
        var part = new Loss();
        parts.add(part);
        var unused = part.happened.thenRun(() -> parts.remove(part));
        if (happened.isDone()) {
            part.report();
        }
        return part;
    }

    void report() {
        tell(new ArrayList<>());
    }

    /// Gives the callbacks a second to stop their work, before another process may take it over.
    void reportAndWait() {
        List<CompletableFuture<?>> callbacks = new ArrayList<>();
        tell(callbacks);
        callbacks.forEach(WaitDeadline.after(CALLBACK_WAIT)::awaitQuietly);
    }

    private void tell(List<CompletableFuture<?>> callbacks) {
        if (!happened.complete(null)) {
            return;
        }
        parts.forEach(part -> part.tell(callbacks));
        for (CompletableFuture<Void> caller : callers) {
            if (caller.getNumberOfDependents() == 0) {
                caller.complete(null);
            } else {
                callbacks.add(CompletableFuture.runAsync(() -> caller.complete(null), Loss::start));
            }
        }
    }

    private static void start(Runnable callback) {
        Thread thread = new Thread(callback, "leme-client-loss");
        thread.setDaemon(true);
        thread.start();
    }
}
