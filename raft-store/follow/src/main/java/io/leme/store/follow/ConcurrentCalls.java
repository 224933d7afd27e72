package io.leme.store.follow;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Makes many small calls to the source in few round trips.
final class ConcurrentCalls {
    static final int AT_ONCE = 64;

    private ConcurrentCalls() {}

    /// Returns the results in the order of `items`, and throws the first failure.
    static <T, R> List<R> map(Replica replica, Collection<T> items, Function<T, R> call) {
        List<CompletableFuture<R>> calls = new ArrayList<>();
        for (T item : items) {
            if (calls.size() >= AT_ONCE) {
                Waits.result(calls.get(calls.size() - AT_ONCE));
            }
            calls.add(
                    CompletableFuture.supplyAsync(
                            () -> call.apply(item),
                            task -> replica.parts.threads().virtual().newThread(task).start()));
        }
        return calls.stream().map(Waits::result).toList();
    }
}
