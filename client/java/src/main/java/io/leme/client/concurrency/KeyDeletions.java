package io.leme.client.concurrency;

import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.Backoff;
import io.leme.client.kv.ByteSequence;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongFunction;

/// Deletes keys of a session, and repeats a failed deletion with backoff until it succeeds or the
/// session ends.
///
/// Threads: any.
final class KeyDeletions {
    private final Function<ByteSequence, CompletableFuture<?>> delete;
    private final Future<?> lost;
    private final LongFunction<Executor> afterMillis;
    private final Set<ByteSequence> pending = ConcurrentHashMap.newKeySet();

    /// @param lost done when the lease is not renewed any more, so that its keys end by themselves
    KeyDeletions(
            Function<ByteSequence, CompletableFuture<?>> delete,
            Future<?> lost,
            LongFunction<Executor> afterMillis) {
        this.delete = delete;
        this.lost = lost;
        this.afterMillis = afterMillis;
    }

    /// Does nothing for a key whose deletion is pending.
    ///
    /// @return completes normally when the first attempt has ended, with any outcome
    CompletableFuture<Void> start(ByteSequence key) {
        return pending.add(key)
                ? attempt(key, new Backoff(() -> ThreadLocalRandom.current().nextDouble()))
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> attempt(ByteSequence key, Backoff backoff) {
        return delete.apply(key)
                .handle((deleted, failure) -> {
                    if (failure == null || isBroken(failure) || lost.isDone()) {
                        pending.remove(key);
                    } else {
                        afterMillis
                                .apply(backoff.nextMillis())
                                .execute(() -> {
                                    var unused = attempt(key, backoff);
                                });
                    }
                    return null;
                });
    }

    private static boolean isBroken(Throwable failure) {
        Throwable cause = failure instanceof StoreException ? failure : failure.getCause();
        return cause instanceof StoreException known && known.family() == ErrorFamily.BROKEN;
    }
}
