package io.leme.machinery.workqueue;

import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/// Makes a request for each of many objects. One that hangs or is refused holds up no other.
public final class ParallelRequests {
    /// More gain nothing, since the requests run on this machine's processors.
    public static final int MAX_PARALLEL = 32;

    private ParallelRequests() {}

    /// Throws the first failure when all have ended. Once the store is found to be away, no further
    /// request begins, because each would wait too.
    public static <T> void send(List<T> items, Consumer<T> request) {
        if (items.size() < 2) {
            items.forEach(request);
            return;
        }
        Queue<T> waiting = new ConcurrentLinkedQueue<>(items);
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < Math.min(items.size(), MAX_PARALLEL); i++) {
                threads.execute(WorkGate.inCurrentEpoch(() -> work(waiting, request, failures)));
            }
        }
        if (failures.peek() instanceof Error broken) {
            throw broken;
        }
        if (failures.peek() instanceof RuntimeException failure) {
            throw failure;
        }
    }

    /// Like [#send], as one of the steps of a sync.
    ///
    /// @return the items whose request has succeeded
    public static <T> List<T> attempt(IndependentSteps steps, List<T> items, Consumer<T> request) {
        Queue<T> succeeded = new ConcurrentLinkedQueue<>();
        steps.run(() -> send(items, request.andThen(succeeded::add)));
        return List.copyOf(succeeded);
    }

    private static <T> void work(Queue<T> waiting, Consumer<T> request, Queue<Throwable> failures) {
        for (T item = waiting.poll(); item != null; item = waiting.poll()) {
            try {
                request.accept(item);
            } catch (RuntimeException | Error failure) {
                failures.add(failure);
                if (Thread.currentThread().isInterrupted()
                        || (failure instanceof ApiException api
                                && api.is(StatusReason.SERVER_TIMEOUT))) {
                    waiting.clear();
                }
            }
        }
    }
}
