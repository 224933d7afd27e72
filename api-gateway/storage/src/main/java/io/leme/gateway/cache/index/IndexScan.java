package io.leme.gateway.cache.index;

import io.leme.gateway.storage.IndexSource;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Adds the stored objects of a type to its index. While one chunk is read, the earlier ones are
/// decoded side by side, on platform threads, which requests can preempt.
final class IndexScan {
    private static final int DECODERS = Math.min(4, Runtime.getRuntime().availableProcessors());

    private record Pending(
            IndexSource.Chunk chunk, CompletableFuture<List<TypeIndex.Entry>> entries) {}

    private IndexScan() {}

    /// Goes on where the index has stopped, and returns when it is complete or no longer wanted.
    ///
    /// @throws ApiException if the store fails; the chunks so far stay in the index
    static void run(TypeIndex index, IndexSource source, BooleanSupplier wanted) {
        Supplier<IndexSource.Chunk> chunks = source.scan(index.progress.position);
        Deque<Pending> pending = new ArrayDeque<>();
        var threads = Thread.ofPlatform().daemon().name("index-decoder").factory();
        try (ExecutorService decoders = Executors.newFixedThreadPool(DECODERS, threads)) {
            boolean more = !index.isComplete();
            while ((more || !pending.isEmpty()) && wanted.getAsBoolean()) {
                if (more && pending.size() <= DECODERS) {
                    IndexSource.Chunk chunk = chunks.get();
                    Supplier<List<TypeIndex.Entry>> decode =
                            () -> chunk.objects().get().stream().map(index::entryOf).toList();
                    pending.add(
                            new Pending(chunk, CompletableFuture.supplyAsync(decode, decoders)));
                    more = chunk.remaining() > 0;
                } else {
                    Pending first = pending.remove();
                    index.add(first.chunk, first.entries.join());
                }
            }
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof ApiException cause ? cause : failed;
        }
    }
}
