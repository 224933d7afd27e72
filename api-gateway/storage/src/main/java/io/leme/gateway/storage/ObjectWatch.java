package io.leme.gateway.storage;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// An open watch. One reader takes its signals; any thread may close it.
public interface ObjectWatch extends AutoCloseable {
    /// Waits for the next signal, at the latest until the lifetime of the watch ends. After
    /// `Failed` or `Ended` it always returns `Ended`.
    WatchSignal next() throws InterruptedException;

    /// Returns the next signal without waiting; null when there is none, or when the watch does not
    /// support polling.
    default @Nullable WatchSignal poll() {
        return null;
    }

    /// Registers a callback for a reader that polls instead of waiting. It runs once after each
    /// poll that returned null, as soon as there is a signal.
    ///
    /// @param ready run by any thread while the lock of the watch is held, so it must not block or
    ///   call the watch
    /// @return false when the watch does not support callbacks, and its reader has to wait
    default boolean whenReady(Runnable ready) {
        return false;
    }

    /// Time until the next signal that does not depend on changes: a bookmark or the end.
    default long nanosToNext() {
        return Long.MAX_VALUE;
    }

    /// Requests a bookmark even if nothing changes; the request may get lost. Only watches that
    /// were opened with bookmarks answer it.
    default void requestProgress() {}

    /// Ends the watch after a delay, and not before its reader has the changes that came until
    /// then.
    default void drain(Duration delay) {
        close();
    }

    /// Ends the watch and wakes its reader. May be called repeatedly.
    @Override
    void close();

    /// False while a watch of the store itself is broken, and waits to resume.
    default boolean isConnected() {
        return true;
    }

    /// Identifies the history of the store that a watch of the store itself has followed; empty if
    /// that is not known.
    default String lineage() {
        return "";
    }
}
