package io.leme.controllers.informer;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// Stops the syncs of all components while the cluster is reset to a saved state. Informers and
/// their listeners go on, so the restored objects are enqueued like other changes.
///
/// Threads: any; the one that begins a pause ends it.
public final class ComponentPause {
    /// Syncs share it, and a pause holds it alone.
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

    private final List<Runnable> resets = new CopyOnWriteArrayList<>();
    private volatile boolean paused;

    ComponentPause() {}

    /// Refuses the requests of the syncs that are under way, and waits for their end.
    ///
    /// @return false if one of them has outlasted the bound; there is no pause then
    public boolean begin(Duration bound) throws InterruptedException {
        paused = true;
        try {
            return lock.writeLock().tryLock(bound.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            paused = lock.isWriteLockedByCurrentThread();
        }
    }

    /// Clears the in-memory state of the components, and resumes them. The informers must have
    /// reported the restored objects by now.
    public void end() {
        try {
            resets.forEach(Runnable::run);
        } finally {
            paused = false;
            lock.writeLock().unlock();
        }
    }

    boolean isOn() {
        return paused;
    }

    /// Runs work outside of pauses.
    void run(Runnable work) {
        lock.readLock().lock();
        try {
            work.run();
        } finally {
            lock.readLock().unlock();
        }
    }

    /// @return unregisters the action
    Runnable atEnd(Runnable action) {
        resets.add(action);
        return () -> resets.remove(action);
    }
}
