package io.leme.machinery.workqueue;

import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.time.Instant;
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
/// A key that fails, or is not done, comes back after the pause of the [Backoff], until it
/// succeeds. A conflict comes back without a pause at first, because the next attempt reads a newer
/// state.
///
/// Threads: any. Workers end when the queue is empty.
public final class WorkQueue<K> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkQueue.class);

    /// Up to this many failures in a row, a conflict is retried without a pause.
    private static final int IMMEDIATE_RETRIES = 10;

    private final QueueThreads threads;
    private final int maxWorkers;
    private final Backoff backoff;
    private final Processor<K> processor;
    private final KeyTimers<K> timers;
    private final QueueObserver observer;
    private final WorkGate gate = WorkGate.OF_CONTROLLERS.orElse(WorkGate.NONE);

    /// With the time at which each began to wait.
    private final SequencedMap<K, Instant> waiting = new LinkedHashMap<>();

    private final Set<K> processing = new HashSet<>();
    private final Set<K> addedWhileProcessing = new HashSet<>();
    private final Map<K, Integer> failures = new HashMap<>();
    private int workers;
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

    public WorkQueue(
            QueueThreads threads, int maxWorkers, Backoff backoff, Processor<K> processor) {
        this.threads = threads;
        this.maxWorkers = maxWorkers;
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

    /// Adds the key after this much wall time, unless work on it begins earlier.
    public synchronized void addAfter(K key, Duration delay) {
        if (!closed) {
            timers.schedule(key, threads.timers().instant().plus(delay));
        }
    }

    /// Cancels all additions of the key, and forgets its failures.
    public synchronized void remove(K key) {
        if (waiting.remove(key) != null) {
            observer.dropped(1);
        }
        addedWhileProcessing.remove(key);
        timers.cancel(key);
        failures.remove(key);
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
        observer.dropped(waiting.size());
        waiting.clear();
        timers.cancelAll();
        threads.stop().run();
    }

    private boolean enqueue(K key) {
        if (waiting.containsKey(key)) {
            return false;
        }
        waiting.put(key, threads.timers().instant());
        observer.added();
        return true;
    }

    private void startWorkers() {
        int wanted = Math.min(maxWorkers, waiting.size() + processing.size());
        for (; !paused && workers < wanted; workers++) {
            gate.countWorkers(1);
            threads.workers().execute(this::work);
        }
    }

    private void work() {
        for (K key = take(); key != null; key = take()) {
            Instant start = threads.timers().instant();
            boolean done = false;
            try {
                done = process(key);
                finish(key, done);
            } catch (InterruptedException | RuntimeException | Error failure) {
                fail(key, failure);
            }
            observer.processed(nanosSince(start), done);
        }
    }

    /// Never negative, although the wall time of a cluster may be set back.
    private long nanosSince(Instant start) {
        return Math.max(0, start.until(threads.timers().instant()).toNanos());
    }

    /// Work that a reset has overtaken may have been refused a write, so it is not done.
    private boolean process(K key) throws InterruptedException {
        return gate.pass(() ->
                processor.process(key)
                        && WorkGate.currentEpoch().filter(WorkGate.Epoch::isOver).isEmpty());
    }

    private synchronized @Nullable K take() {
        if (waiting.isEmpty()) {
            workers--;
            gate.countWorkers(-1);
            return null;
        }
        Map.Entry<K, Instant> first = waiting.pollFirstEntry();
        observer.taken(nanosSince(first.getValue()));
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
        release(key);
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
        release(key);
    }

    private void release(K key) {
        processing.remove(key);
        if (addedWhileProcessing.remove(key) && !closed) {
            enqueue(key);
        }
    }
}
