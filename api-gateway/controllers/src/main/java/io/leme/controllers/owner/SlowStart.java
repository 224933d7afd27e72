package io.leme.controllers.owner;

import io.leme.machinery.workqueue.IndependentSteps;
import io.leme.machinery.workqueue.ParallelRequests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Creates many pods in parallel batches that double in size, and stops after a batch with a
/// failure. A quota that refuses all pods then costs one request.
public final class SlowStart {
    private SlowStart() {}

    /// Throws the first failure, after all requests of its batch have ended.
    public static <T> void forEach(List<T> items, Consumer<T> request) {
        int size = 1;
        for (int from = 0;
                from < items.size();
                from += size, size = Math.min(2 * size, ParallelRequests.MAX_PARALLEL)) {
            ParallelRequests.send(
                    items.subList(from, Math.min(items.size(), from + size)), request);
        }
    }

    /// For pods that differ, so that only some may be refused. After a failure it starts once more
    /// with the rest, in random order, so that the same ones do not stop each attempt.
    public static <T> void forEachDistinct(
            List<T> items, RandomGenerator random, Consumer<T> request) {
        var requests = new IndependentSteps();
        var tried = new AtomicInteger();
        requests.run(() ->
                forEach(
                        items,
                        item -> {
                            tried.incrementAndGet();
                            request.accept(item);
                        }));
        List<T> rest = new ArrayList<>(items.subList(tried.get(), items.size()));
        Collections.shuffle(rest, random);
        requests.run(() -> forEach(rest, request));
        requests.finish();
    }
}
