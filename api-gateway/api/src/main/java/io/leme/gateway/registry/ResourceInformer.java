package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.selector.LabelSelector;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Watches the objects of one kind and reports their state to a listener, like an informer of
/// client-go.
///
/// Threads: one thread watches the kind and makes all calls to the listener.
public final class ResourceInformer implements AutoCloseable {
    private static final Duration AFTER_END = Duration.ofMillis(50);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private static final long NEVER = -1;

    /// The current state from the cache, with a bookmark at its end, then all changes.
    private static final ListOptions STATE_AND_CHANGES =
            ListOptions.of(LabelSelector.EVERYTHING, "0", true);

    private final Listener listener;
    private final ResourceReflector follower;
    private final Set<NamespacedName> reported = new HashSet<>();
    private final CountDownLatch synced = new CountDownLatch(1);
    private final Resource resource;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition progressed = lock.newCondition();

    /// The newest resourceVersion that was read.
    private long read;

    /// The newest resourceVersion that the listener has processed; guarded by the lock.
    private long processed = NEVER;

    /// The number of objects that the listener had then; guarded by the lock.
    private int processedObjects;

    private final AtomicLong changes = new AtomicLong();

    /// Receives the state of the objects.
    public interface Listener {
        /// @param object shared, not to be changed
        void put(NamespacedName name, ObjectNode object);

        /// For a listener that does not need the whole tree.
        default void put(ApiObject object) {
            put(object.name(), object.tree());
        }

        void remove(NamespacedName name);

        /// The listener has received every object that was read so far.
        default void synced() {}
    }

    private ResourceInformer(Resource resource, Listener listener) {
        this.resource = resource;
        this.listener = listener;
        this.follower =
                new ResourceReflector(
                        resource,
                        STATE_AND_CHANGES,
                        new ResourceReflector.Pauses(AFTER_END, AFTER_FAILURE),
                        "copy-" + resource.definition().resource().resource(),
                        this::read);
    }

    public static ResourceInformer start(Resource resource, Listener listener) {
        ResourceInformer informer = new ResourceInformer(resource, listener);
        informer.follower.start();
        return informer;
    }

    /// Whether the listener has received the complete state once.
    public boolean isSynced() {
        return synced.getCount() == 0;
    }

    /// Waits until the listener has received the complete state once.
    ///
    /// @return whether that happened before the timeout
    public boolean awaitSynced(Duration timeout) throws InterruptedException {
        return isSynced() || synced.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Waits until the listener has processed all stored objects, including those that it wrote
    /// itself in response.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException when the store can't be reached
    public void awaitCurrent() throws InterruptedException {
        long before = NEVER;
        for (long newest = newest(); newest > before; newest = newest()) {
            awaitProcessed(newest);
            before = newest;
        }
    }

    /// The number of changes that the listener has processed.
    public long changes() {
        return changes.get();
    }

    public GroupResource groupResource() {
        return resource.definition().resource().groupResource();
    }

    /// Waits until the listener has processed the state of a complete list, or a newer one.
    ///
    /// @return whether that happened before the timeout
    public boolean awaitState(ObjectPage state, Duration timeout) throws InterruptedException {
        long left = timeout.toNanos();
        lock.lockInterruptibly();
        try {
            while (!state.isReachedBy(processed, processedObjects)) {
                if (left <= 0) {
                    return false;
                }
                left = progressed.awaitNanos(left);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    private long newest() {
        return resource.listReadable("", ListOptions.ALL).items().stream()
                .mapToLong(ApiObject::resourceVersion)
                .max()
                .orElse(0);
    }

    private void awaitProcessed(long version) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (processed < version) {
                progressed.await();
            }
        } finally {
            lock.unlock();
        }
    }

    private void markProcessed() {
        listener.synced();
        synced.countDown();
        lock.lock();
        try {
            processed = read;
            processedObjects = reported.size();
            progressed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        follower.close();
    }

    private void read(ObjectWatch open) throws InterruptedException {
        // The store may have gone back since the last watch.
        read = 0;
        lock.lock();
        try {
            processed = NEVER;
        } finally {
            lock.unlock();
        }

        Set<NamespacedName> unseen = new HashSet<>(reported);
        boolean stateComplete = false;
        WatchSignal signal = open.next();
        var slice = new TimeSlice();
        while (true) {
            switch (signal) {
                case WatchSignal.Changed(var type, var object, _) -> {
                    unseen.remove(object.name());
                    change(type, object);
                }
                case WatchSignal.Bookmark(long revision, boolean endOfState) -> {
                    read = Math.max(read, revision);
                    if (endOfState) {
                        unseen.forEach(this::remove);
                        stateComplete = true;
                    }
                }
                case WatchSignal.Failed _, WatchSignal.Ended _ -> {
                    return;
                }
            }
            WatchSignal next = open.poll();
            // The first state counts at once, because changes may follow it without a pause.
            if (stateComplete && (next == null || !isSynced())) {
                markProcessed();
            }
            if (next == null) {
                next = open.next();
                slice = new TimeSlice();
            }
            slice.check();
            signal = next;
        }
    }

    private void change(WatchSignal.ChangeType type, ApiObject object) {
        read = Math.max(read, object.resourceVersion());
        if (type == WatchSignal.ChangeType.DELETED) {
            remove(object.name());
        } else {
            reported.add(object.name());
            listener.put(object);
            changes.incrementAndGet();
        }
    }

    private void remove(NamespacedName name) {
        reported.remove(name);
        listener.remove(name);
        changes.incrementAndGet();
    }

    /// As [#awaitSynced], with this timeout for each informer. An interrupt counts as a timeout.
    public static boolean awaitAll(Iterable<ResourceInformer> informers, Duration timeout) {
        try {
            for (ResourceInformer each : informers) {
                if (!each.awaitSynced(timeout)) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
