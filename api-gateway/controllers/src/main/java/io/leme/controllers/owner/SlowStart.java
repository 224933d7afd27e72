package io.leme.controllers.owner;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/// Makes many requests in parallel batches that double in size, and stops after a batch with a
/// failure. A quota that refuses all pods then costs one request.
public final class SlowStart {
    /// Larger batches gain nothing, since the requests run on this machine's processors.
    private static final int MAX_BATCH = 32;

    private SlowStart() {}

    /// Throws the first failure, after all requests of its batch have ended.
    public static <T> void forEach(List<T> items, Consumer<T> request) {
        int size = 1;
        for (int from = 0;
                from < items.size();
                from += size, size = Math.min(2 * size, MAX_BATCH)) {
            run(items.subList(from, Math.min(items.size(), from + size)), request);
        }
    }

    private static <T> void run(List<T> batch, Consumer<T> request) {
        if (batch.size() == 1) {
            request.accept(batch.getFirst());
            return;
        }
        Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (T item : batch) {
                threads.execute(() -> {
                    try {
                        request.accept(item);
                    } catch (RuntimeException failure) {
                        failures.add(failure);
                    }
                });
            }
        }
        if (!failures.isEmpty()) {
            throw failures.remove();
        }
    }
}
