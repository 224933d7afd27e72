package io.leme.machinery.workqueue;

import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Keys that wait to be processed, and the workers that process them. A key is in the queue at most
/// once, which bounds the queue, and is never processed by two workers at once.
///
/// A key that fails, or is not done, comes back after the pause of the [ExponentialBackoff], until
/// it succeeds. A conflict comes back without a pause at first, because the next attempt reads a
/// newer state.
///
/// Keys whose requests hang, as in a webhook, hold up no others. The workers double while all of
/// them are stuck, and a key that was slow to fail is retried by separate workers. A queue with one
/// worker does neither, so its processor need not be thread-safe.
///
/// Threads: any. Workers end when the queue is empty.
public final class WorkQueue<K> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkQueue.class);

    /// Up to this many failures in a row, a conflict is retried without a pause.
    private static final int IMMEDIATE_RETRIES = 10;

    /// The workers are stuck if none of them has taken a key for this long.
    private static final Duration STUCK = Duration.ofMillis(250);

    /// The shortest timeout of a webhook.
    private static final Duration SLOW_FAILURE = Duration.ofSeconds(1);

    private static final int MAX_STUCK_WORKERS = 128;
    private static final int SLOW_WORKERS = 32;

    private final QueueThreads threads;
    private final ExponentialBackoff backoff;
    private final Processor<K> processor;
    private final KeyTimers<K> timers;
    private final QueueObserver observer;
    private final WorkGate gate = WorkGate.OF_CONTROLLERS.orElse(WorkGate.NONE);

    private final Lane usual;
    private final Lane slow;

    /// The keys whose last attempt was slow to fail.
    private final Set<K> slowKeys = new HashSet<>();

    private final Set<K> processing = new HashSet<>();
    private final Set<K> addedWhileProcessing = new HashSet<>();
    private final Map<K, Integer> failures = new HashMap<>();
    private boolean checkScheduled;
    private boolean paused;
    private boolean closed;

    /// The work on one key.
    @FunctionalInterface
    public interface Processor<K> {
        /// @return whether nothing is left to be done until the key is added again
        boolean process(K key) throws InterruptedException;

        /// The level at which a failure is logged.
        ///
        /// @param count of the key's failures in a row
        default Level levelOf(Throwable failure, int count) {
            if (failure instanceof ApiException refusal) {
                // The store is away, which its watches report once for all.
                return refusal.is(StatusReason.SERVER_TIMEOUT) ? Level.DEBUG : Level.INFO;
            }
            return Level.WARN;
        }
    }

    /// Keys that wait, and the workers that take only these.
    private final class Lane {
        /// With the time at which each began to wait.
        private final SequencedMap<K, MonotonicTime> waiting = new LinkedHashMap<>();

        private final int size;
        private int workers;
        private int busy;
        private MonotonicTime lastTaken = MonotonicTime.LONG_AGO;

        Lane(int size) {
            this.size = size;
        }

        void startUpTo(int limit) {
            for (int wanted = Math.min(limit, waiting.size() + busy); workers < wanted; workers++) {
                gate.countWorkers(1);
                threads.workers().execute(() -> work(this));
            }
        }
    }

    /// @param workers how many keys are processed at once while none hangs
    public WorkQueue(
            QueueThreads threads, int workers, ExponentialBackoff backoff, Processor<K> processor) {
        this.threads = threads;
        this.usual = new Lane(workers);
        this.slow = new Lane(SLOW_WORKERS);
        this.backoff = backoff;
        this.processor = processor;
        this.timers = new KeyTimers<>(threads.timers(), this::add);
        this.observer = QueueObserver.SOURCE.orElse(_ -> QueueObserver.NONE).of(threads.name());
    }

    /// A key that is being processed is processed again afterwards.
    public synchronized void add(K key) {
        if (processing.contains(key)) {
            addedWhileProcessing.add(key);
        } else if (!closed && enqueue(key)) {
            startWorkers();
        }
    }

    /// Adds the key after this much unscaled time, unless work on it begins earlier.
    public synchronized void addAfter(K key, Duration delay) {
        if (!closed) {
            timers.schedule(key, now().plus(delay));
        }
    }

    /// Cancels all additions of the key, and forgets its failures.
    public synchronized void remove(K key) {
        if (laneOf(key).waiting.remove(key) != null) {
            observer.dropped(1);
        }
        addedWhileProcessing.remove(key);
        timers.cancel(key);
        failures.remove(key);
        slowKeys.remove(key);
    }

    /// Adds the keys that have failed, and resets their backoffs.
    public synchronized void forgetFailures() {
        failures.keySet().forEach(this::add);
        failures.clear();
    }

    /// Starts no worker until [#resume].
    public synchronized void pause() {
        paused = true;
    }

    public synchronized void resume() {
        paused = false;
        startWorkers();
    }

    /// Drops the keys that wait, and does not wait for the workers.
    @Override
    public synchronized void close() {
        closed = true;
        observer.dropped(usual.waiting.size() + slow.waiting.size());
        usual.waiting.clear();
        slow.waiting.clear();
        timers.cancelAll();
        threads.stop().run();
    }

    private MonotonicTime now() {
        return threads.timers().now();
    }

    private Lane laneOf(K key) {
        return slowKeys.contains(key) ? slow : usual;
    }

    private boolean enqueue(K key) {
        Lane lane = laneOf(key);
        if (lane.waiting.containsKey(key)) {
            return false;
        }
        lane.waiting.put(key, now());
        observer.added();
        return true;
    }

    private void startWorkers() {
        if (paused) {
            return;
        }
        usual.startUpTo(usual.size);
        slow.startUpTo(slow.size);
        if (usual.size > 1
                && !checkScheduled
                && usual.waiting.size() + usual.busy > usual.workers) {
            checkScheduled = true;
            threads.timers().schedule(now().plus(STUCK), this::addWorkersIfStuck);
        }
    }

    private synchronized void addWorkersIfStuck() {
        checkScheduled = false;
        if (!paused
                && usual.busy == usual.workers
                && !now().isBefore(usual.lastTaken.plus(STUCK))) {
            usual.startUpTo(Math.min(2 * usual.workers, MAX_STUCK_WORKERS));
        }
        startWorkers();
    }

    private void work(Lane lane) {
        for (K key = take(lane); key != null; key = take(lane)) {
            MonotonicTime start = now();
            boolean done = false;
            try {
                done = process(key);
                finish(key, done);
            } catch (InterruptedException | RuntimeException | Error failure) {
                fail(key, failure);
            }
            Duration took = start.until(now());
            release(lane, key, !done && took.compareTo(SLOW_FAILURE) >= 0);
            observer.processed(took.toNanos(), done);
        }
    }

    /// Work that a reset has overtaken may have been refused a write, so it is not done.
    private boolean process(K key) throws InterruptedException {
        return gate.pass(() ->
                processor.process(key)
                        && WorkGate.currentEpoch().filter(WorkGate.Epoch::isOver).isEmpty());
    }

    private synchronized @Nullable K take(Lane lane) {
        if (lane.waiting.isEmpty()) {
            lane.workers--;
            gate.countWorkers(-1);
            return null;
        }
        Map.Entry<K, MonotonicTime> first = lane.waiting.pollFirstEntry();
        lane.busy++;
        lane.lastTaken = now();
        observer.taken(first.getValue().until(lane.lastTaken).toNanos());
        K key = first.getKey();
        processing.add(key);
        timers.cancel(key);
        return key;
    }

    private synchronized void finish(K key, boolean done) {
        if (done) {
            failures.remove(key);
        } else {
            addAfter(key, backoff.after(failures.merge(key, 1, Integer::sum)));
        }
    }

    private synchronized void fail(K key, Throwable failure) {
        int count = failures.merge(key, 1, Integer::sum);
        boolean conflict = failure instanceof ApiException api && api.is(StatusReason.CONFLICT);
        int pauses = conflict ? count - IMMEDIATE_RETRIES : count;
        if (pauses <= 0) {
            add(key);
        } else if (!closed) {
            String name = threads.name();
            LOG.atLevel(processor.levelOf(failure, count))
                    .setCause(failure instanceof ApiException ? null : failure)
                    .log("{} can't sync {}, will retry: {}", name, key, failure.getMessage());
            addAfter(key, backoff.after(pauses));
        }
    }

    private synchronized void release(Lane lane, K key, boolean failedSlowly) {
        lane.busy--;
        processing.remove(key);
        if (failedSlowly && usual.size > 1) {
            slowKeys.add(key);
        } else {
            slowKeys.remove(key);
        }
        if (addedWhileProcessing.remove(key)) {
            add(key);
        }
    }
}
