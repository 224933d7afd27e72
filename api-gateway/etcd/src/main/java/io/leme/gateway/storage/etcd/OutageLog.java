package io.leme.gateway.storage.etcd;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Consumer;

/// Logs when the first watch of a store is interrupted, and when the last one has resumed.
///
/// Threads: any.
final class OutageLog {
    private final Consumer<String> log;
    private final Set<Object> interrupted = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean anyResumed;

    OutageLog(Consumer<String> log) {
        this.log = log;
    }

    synchronized void onInterrupted(Object watch, String cause) {
        if (interrupted.isEmpty()) {
            anyResumed = false;
            log.accept("The watches of the store are interrupted and will resume: " + cause);
        }
        interrupted.add(watch);
    }

    synchronized void onResumed(Object watch) {
        anyResumed = true;
        forget(watch);
    }

    /// The watch no longer waits for the store.
    synchronized void forget(Object watch) {
        if (interrupted.remove(watch) && interrupted.isEmpty() && anyResumed) {
            log.accept("The watches of the store have resumed");
        }
    }
}
