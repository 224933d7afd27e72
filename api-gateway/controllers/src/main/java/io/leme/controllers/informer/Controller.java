package io.leme.controllers.informer;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.Backoff;
import io.leme.machinery.workqueue.KeyTimers;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.event.Level;

/// Calls a sync function for each key that was enqueued, and again after a failure.
///
/// A sync reads the state from informers and must be right for any state, also after a restart. It
/// signals a failure by an exception. It starts without the timers of its key, so it asks again for
/// those that it still needs.
///
/// Threads: any. A key is synced by one thread at a time.
public final class Controller {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(5), Duration.ofMinutes(1));

    /// A key that has failed this often in a row is logged once.
    private static final int LOGGED_FAILURE = 12;

    private static final int MANY_PODS = 500;
    private static final Duration DELAY_PER_POD = Duration.ofNanos(25_000);

    private final ControllerContext context;
    private final Consumer<NamespacedName> sync;
    private final WorkQueue<NamespacedName> queue;
    private final KeyTimers<NamespacedName> timers;

    Controller(String name, int workers, ControllerContext context, Consumer<NamespacedName> sync) {
        this.context = context;
        this.sync = sync;
        this.queue =
                new WorkQueue<>(
                        QueueThreads.inCluster(name, context.clock()),
                        workers,
                        BACKOFF,
                        new Sync());
        this.timers = new KeyTimers<>(context.clock().timers(), queue::add);
        queue.pause();
    }

    /// Enqueues each object of the informer that changes.
    public void watch(Informer informer) {
        watch(informer, _ -> true);
    }

    /// Enqueues the object of each change that matters.
    public void watch(Informer informer, Predicate<Change> matters) {
        context.listen(
                informer,
                change -> {
                    if (matters.test(change)) {
                        enqueue(change.object().key());
                    }
                });
    }

    /// Enqueues the objects that each change affects, which may be of another kind.
    public void watchRelated(Informer informer, Function<Change, List<KubeObject>> affected) {
        context.listen(informer, change -> enqueueAll(affected.apply(change)));
    }

    /// Enqueues the controlling owners before and after a change, if they are of this kind.
    public void enqueueOwners(Change change, ApiKind kind) {
        for (KubeObject state : change.states()) {
            state.controller()
                    .filter(owner -> owner.is(kind))
                    .ifPresent(
                            owner -> enqueue(new NamespacedName(state.namespace(), owner.name())));
        }
    }

    public void enqueue(NamespacedName key) {
        queue.add(key);
    }

    public void enqueueAll(Collection<KubeObject> objects) {
        objects.forEach(object -> enqueue(object.key()));
    }

    /// Enqueues a key whose sync reads many pods. For a large number, changes are collected for a
    /// time that grows with it, so that such syncs take a bounded share of the processor. The delay
    /// is cluster time, so that a faster clock can't pass a deadline in the meantime.
    ///
    /// @param pods about how many the sync will read
    public void enqueuePaced(NamespacedName key, int pods) {
        if (pods < MANY_PODS) {
            enqueue(key);
        } else {
            enqueueAt(key, context.now().plus(DELAY_PER_POD.multipliedBy(pods)));
        }
    }

    /// Whether this cluster time has come. If not, the key is synced again at that time.
    public boolean dueOrRequeue(NamespacedName key, Instant at) {
        boolean due = !at.isAfter(context.now());
        if (!due) {
            enqueueAt(key, at);
        }
        return due;
    }

    /// Syncs the key at this cluster time, unless it is synced earlier.
    public void enqueueAt(NamespacedName key, Instant at) {
        timers.schedule(key, at);
    }

    /// Syncs the key after this much wall time, unless it is synced earlier.
    public void enqueueAfterWallTime(NamespacedName key, Duration delay) {
        queue.addAfter(key, delay);
    }

    void start() {
        queue.resume();
    }

    /// Lets the keys that have failed try again at once.
    void forgetFailures() {
        queue.forgetFailures();
    }

    void close() {
        queue.close();
        timers.cancelAll();
    }

    private final class Sync implements WorkQueue.Processor<NamespacedName> {
        @Override
        public boolean process(NamespacedName key) throws InterruptedException {
            timers.cancel(key);
            try {
                context.pause().run(() -> sync.accept(key));
                return true;
            } finally {
                context.awaitWrites();
            }
        }

        /// Refusals are common, as for a pod whose service account is not there yet.
        @Override
        public Level levelOf(Throwable failure, int count) {
            boolean refused = failure instanceof ApiException;
            if (context.isStopped() || count != (refused ? LOGGED_FAILURE : 1)) {
                return Level.DEBUG;
            }
            return refused ? Level.INFO : Level.WARN;
        }
    }
}
