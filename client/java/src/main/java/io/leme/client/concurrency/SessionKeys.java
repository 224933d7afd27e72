package io.leme.client.concurrency;

import io.leme.client.LemeClient;
import io.leme.client.grpc.channel.ResultFuture;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.KeyRange;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
    private final LemeClient client;
    private final long lease;
    private final KeyDeletions deletions;
    private final Pattern ownKey;
    private final AtomicLong lastNumber = new AtomicLong();
    private final Set<ByteSequence> inUse = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean listing = new AtomicBoolean();
    private volatile boolean creationMayComeLate;

    /// @param lost done when the lease is not renewed any more, so that its keys end by themselves
    SessionKeys(LemeClient client, long lease, Future<?> lost) {
        this.client = client;
        this.lease = lease;
        this.deletions =
                new KeyDeletions(
                        key ->
                                ResultFuture.detach(
                                        client.kv()
                                                .deleteAsync(
                                                        KeyRange.single(key),
                                                        DeleteOptions.standard())),
                        lost,
                        millis ->
                                CompletableFuture.delayedExecutor(
                                        millis, TimeUnit.MILLISECONDS, Runnable::run));
        this.ownKey = Pattern.compile("(?s).*/" + Long.toHexString(lease) + "-[0-9]+");
    }

    /// A new key in a queue. It is in use until [#release] or [#forget].
    ByteSequence next(String queue) {
        ByteSequence key =
                ByteSequence.utf8(
                        queue + "/" + Long.toHexString(lease) + "-" + lastNumber.incrementAndGet());
        inUse.add(key);
        return key;
    }

    /// Deletes a key. If the first attempt fails, others follow until one succeeds or the session
    /// ends.
    ///
    /// @return completes after the first attempt
    CompletableFuture<Void> release(ByteSequence key) {
        return inUse.remove(key) ? deletions.start(key) : CompletableFuture.completedFuture(null);
    }

    /// Gives up a key that was certainly not created. Its deletion could be refused as its creation
    /// was, and would be repeated until the session ends.
    void forget(ByteSequence key) {
        inUse.remove(key);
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
                ResultFuture.detach(client.leases().timeToLiveAsync(lease, true))
                        .whenComplete((attached, failure) -> listing.set(false))
                        .thenAccept(attached ->
                                attached.keys().stream()
                                        .filter(this::isReleased)
                                        .forEach(key -> {
                                            var unusedDeletion = deletions.start(key);
                                        }));
    }

    private boolean isReleased(ByteSequence key) {
        return ownKey.matcher(key.toUtf8()).matches() && !inUse.contains(key);
    }
}
