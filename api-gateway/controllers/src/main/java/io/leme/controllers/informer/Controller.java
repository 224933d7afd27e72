package io.leme.controllers.informer;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.KeyTimers;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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
    private static final ExponentialBackoff BACKOFF =
            new ExponentialBackoff(Duration.ofMillis(5), Duration.ofMinutes(1));

    /// A key that has failed this often in a row is logged once.
    private static final int LOGGED_FAILURE = 12;

    private static final int MANY_PODS = 500;
    private static final Duration DELAY_PER_POD = Duration.ofNanos(25_000);

    private final ControllerContext context;
    private final Consumer<NamespacedName> sync;
    private final WorkQueue<NamespacedName> queue;
    private final KeyTimers<NamespacedName> timers;
    private final Map<NamespacedName, FirstSightings> sightings = new ConcurrentHashMap<>();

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
    public void watch(Informer informer, Predicate<InformerEvent> matters) {
        context.listen(
                informer,
                change -> {
                    if (matters.test(change)) {
                        enqueue(change.object().key());
                    }
                });
    }

    /// Enqueues the objects that each change affects, which may be of another kind.
    public void watchRelated(
            Informer informer, Function<InformerEvent, List<KubeObject>> affected) {
        context.listen(informer, change -> enqueueAll(affected.apply(change)));
    }

    /// Enqueues the controlling owners before and after a change, if they are of this kind.
    public void enqueueOwners(InformerEvent change, ApiKind kind) {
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
    /// is scaled, so that a faster clock can't pass a deadline in the meantime.
    ///
    /// @param pods about how many the sync will read
    public void enqueuePaced(NamespacedName key, int pods) {
        if (pods < MANY_PODS) {
            enqueue(key);
        } else {
            enqueueAt(key, context.monotonic().plus(DELAY_PER_POD.multipliedBy(pods)));
        }
    }

    /// When the syncs of a key first named an event. It is forgotten when one of them succeeds
    /// without naming it, so the key must also be synced after its object is deleted.
    ///
    /// @param event compared by `equals`
    public MonotonicTime since(NamespacedName key, Object event) {
        return sightingsOf(key).of(event, context.monotonic());
    }

    /// Like [#since(NamespacedName, Object)], for a duration that goes on across restarts. The age
    /// of the timestamp is read once, so later steps of the clock do not change it. A timestamp in
    /// the future counts from now.
    public MonotonicTime since(NamespacedName key, Object event, Instant timestamp) {
        Duration age = timestamp.until(context.now());
        MonotonicTime now = context.monotonic();
        return sightingsOf(key)
                .of(List.of(event, timestamp), age.isPositive() ? now.minus(age) : now);
    }

    private FirstSightings sightingsOf(NamespacedName key) {
        return sightings.computeIfAbsent(key, _ -> new FirstSightings());
    }

    /// Whether this time has come. If not, the key is synced again at that time.
    public boolean dueOrRequeue(NamespacedName key, MonotonicTime at) {
        boolean due = !at.isAfter(context.monotonic());
        if (!due) {
            enqueueAt(key, at);
        }
        return due;
    }

    /// The same for a time of day.
    public boolean dueOrRequeue(NamespacedName key, Instant at) {
        return dueOrRequeue(key, toMonotonic(at));
    }

    /// Syncs the key at this time of [ControllerContext#monotonic], unless it is synced earlier.
    public void enqueueAt(NamespacedName key, MonotonicTime at) {
        timers.schedule(key, at);
    }

    /// The same for a time of day. The key is also synced when the clock is set.
    public void enqueueAt(NamespacedName key, Instant at) {
        enqueueAt(key, toMonotonic(at));
    }

    private MonotonicTime toMonotonic(Instant at) {
        Duration left = context.now().until(at);
        return context.monotonic().plus(left);
    }

    /// Syncs the key after this much unscaled monotonic time, unless it is synced earlier.
    public void enqueueAfterWallTime(NamespacedName key, Duration delay) {
        queue.addAfter(key, delay);
    }

    /// Whether no time is left. Otherwise the key is synced again after this much unscaled time.
    public boolean elapsedOrRequeue(NamespacedName key, Duration left) {
        if (left.isPositive()) {
            enqueueAfterWallTime(key, left);
        }
        return !left.isPositive();
    }

    void start() {
        context.onStop(context.clock().onStep(timers::fireAll));
        queue.resume();
    }

    /// Lets the keys that have failed try again at once, and begins all waits anew.
    void reset() {
        queue.forgetFailures();
        sightings.keySet().forEach(queue::add);
        sightings.clear();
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
                context.pause().run(() -> run(key));
                return true;
            } finally {
                context.awaitWrites();
            }
        }

        private void run(NamespacedName key) {
            Optional.ofNullable(sightings.get(key)).ifPresent(FirstSightings::beginSync);
            Informer.failingOnUnreadable(() -> sync.accept(key));
            sightings.computeIfPresent(key, (_, seen) -> seen.retainNamed() ? seen : null);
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
