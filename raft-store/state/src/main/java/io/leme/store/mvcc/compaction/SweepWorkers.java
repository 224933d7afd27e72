package io.leme.store.mvcc.compaction;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// Shares the rows of one step of a sweep among the threads of `executor`.
record SweepWorkers(Executor executor) {
    /// A batch has at most so many rows, because other writes of the engine wait for it.
    static final int ROWS_PER_BATCH = 1_000;

    /// Applies `work` to consecutive parts of `rows`. All parts have ended when it returns or
    /// throws.
    <T, R> List<R> map(List<T> rows, Function<List<T>, R> work) {
        List<CompletableFuture<R>> results = new ArrayList<>();
        for (int from = 0; from < rows.size(); from += ROWS_PER_BATCH) {
            List<T> part = rows.subList(from, Math.min(from + ROWS_PER_BATCH, rows.size()));
            results.add(CompletableFuture.supplyAsync(() -> work.apply(part), executor));
        }
        CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new)).join();
        return results.stream().map(CompletableFuture::join).toList();
    }
}
