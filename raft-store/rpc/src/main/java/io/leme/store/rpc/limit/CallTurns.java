package io.leme.store.rpc.limit;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Runs a few calls of one connection at a time, and lets the others wait in order. The waiting
/// ones are bounded as open calls are.
///
/// Threads: any; the calls start on the connection's event loop.
final class CallTurns {
    private final Executor loop;
    private final SequencedSet<Supplier<CompletableFuture<?>>> waiting = new LinkedHashSet<>();
    private int free;

    CallTurns(Executor loop, int turns) {
        this.loop = loop;
        this.free = turns;
    }

    /// @param call starts the work, which keeps its turn until the future completes, even if its
    ///   client has gone
    /// @return withdraws the call, unless it has started
    Runnable add(Supplier<CompletableFuture<?>> call) {
        loop.execute(() -> {
            waiting.add(call);
            startNext();
        });
        return () -> loop.execute(() -> waiting.remove(call));
    }

    private void startNext() {
        if (free > 0 && !waiting.isEmpty()) {
            free--;
            var _ = waiting.removeFirst().get().whenCompleteAsync((_, _) -> ended(), loop);
        }
    }

    private void ended() {
        free++;
        startNext();
    }
}
