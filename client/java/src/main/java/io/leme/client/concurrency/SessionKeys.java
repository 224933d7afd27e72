package io.leme.client.concurrency;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.KeyRange;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/// Names the keys that a session puts into queues, and deletes those that no caller uses any more.
/// Such a key would block its lock for as long as the session renews its lease.
///
/// Threads: any.
final class SessionKeys {
    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS);

    private final LemeClient client;
    private final long lease;
    private final Future<?> lost;
    private final Pattern ownKey;
    private final AtomicLong lastNumber = new AtomicLong();
    private final Set<ByteSequence> inUse = ConcurrentHashMap.newKeySet();
    private final Set<ByteSequence> beingDeleted = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean listing = new AtomicBoolean();
    private volatile boolean creationMayComeLate;

    /// @param lost done when the lease is not renewed any more, so that its keys end by themselves
    SessionKeys(LemeClient client, long lease, Future<?> lost) {
        this.client = client;
        this.lease = lease;
        this.lost = lost;
        this.ownKey = Pattern.compile("(?s).*/" + Long.toHexString(lease) + "-[0-9]+");
    }

    /// A key for a queue that was never used before. It is in use until [#release].
    ByteSequence next(String queue) {
        ByteSequence key =
                ByteSequence.utf8(
                        queue + "/" + Long.toHexString(lease) + "-" + lastNumber.incrementAndGet());
        inUse.add(key);
        return key;
    }

    /// Deletes a key, and returns after the first attempt. If that fails, others follow in the
    /// background until one succeeds or the session ends.
    void release(ByteSequence key) {
        inUse.remove(key);
        // Unlike get, join is not ended by an interrupt.
        startDeletion(key).join();
    }

    /// Notes that the creation of a key has an unknown outcome. The store may apply it at any later
    /// time, also after the key was released.
    void expectLateCreation() {
        creationMayComeLate = true;
    }

    /// Looks for keys that were created after their release, and deletes them.
    void deleteLateKeys() {
        if (!creationMayComeLate || !listing.compareAndSet(false, true)) {
            return;
        }
        var unused =
                client.leases()
                        .timeToLiveAsync(lease, true)
                        .whenComplete((attached, failure) -> listing.set(false))
                        .thenAccept(attached ->
                                attached.keys().stream()
                                        .filter(this::isReleased)
                                        .forEach(key -> {
                                            var unusedDeletion = startDeletion(key);
                                        }));
    }

    private boolean isReleased(ByteSequence key) {
        return ownKey.matcher(key.toUtf8()).matches() && !inUse.contains(key);
    }

    private CompletableFuture<Void> startDeletion(ByteSequence key) {
        return beingDeleted.add(key) ? delete(key) : CompletableFuture.completedFuture(null);
    }

    /// @return completes normally when the attempt has ended, with any outcome
    private CompletableFuture<Void> delete(ByteSequence key) {
        return client.kv()
                .deleteAsync(KeyRange.single(key), DeleteOptions.standard())
                .handle((deleted, failure) -> {
                    if (failure == null || isBroken(failure) || lost.isDone()) {
                        beingDeleted.remove(key);
                    } else {
                        AFTER_PAUSE.execute(() -> {
                            var unused = delete(key);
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
