package io.leme.machinery.workqueue;

import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.clock.Timers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// At most one timer for each key: the earliest that was asked for.
///
/// Threads: any.
public final class KeyTimers<K> {
    private final Timers queue;
    private final Consumer<K> due;
    private final Map<K, Timers.Timer> timers = new HashMap<>();

    public KeyTimers(Timers queue, Consumer<K> due) {
        this.queue = queue;
        this.due = due;
    }

    public synchronized void schedule(K key, MonotonicTime at) {
        Timers.Timer known = timers.get(key);
        if (known == null || at.isBefore(known.due())) {
            cancel(key);
            timers.put(key, queue.schedule(at, () -> fire(key)));
        }
    }

    public synchronized void cancel(K key) {
        Timers.Timer known = timers.remove(key);
        if (known != null) {
            known.cancel();
        }
    }

    public synchronized void cancelAll() {
        timers.values().forEach(Timers.Timer::cancel);
        timers.clear();
    }

    /// Ends all timers early.
    public void fireAll() {
        List<K> keys;
        synchronized (this) {
            keys = List.copyOf(timers.keySet());
        }
        keys.forEach(this::fire);
    }

    private void fire(K key) {
        cancel(key);
        due.accept(key);
    }
}
