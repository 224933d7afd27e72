package io.leme.client.watch;

import java.util.concurrent.CompletableFuture;

/// Handle of a running watcher.
public interface Watcher extends AutoCloseable {
    /// Completes when the store has created the watcher for the first time, with the revision of
    /// the store at that time: a watcher from now on receives every later event. Fails with a
    /// [StoreException][io.leme.client.error.StoreException] if the watcher ends before.
    CompletableFuture<Long> created();

    /// Requests the revision up to which all events have been delivered. Every watcher of the same
    /// stream receives it through [WatchListener#onProgress]. The store may not respond while one
    /// of them is still catching up, and a request is lost while the connection is broken: then
    /// request it again.
    void requestProgress();

    /// Identifies the history of the store from which the events so far have come, for
    /// [Watches#continues]. It is empty while the watcher is being connected.
    default String lineage() {
        return "";
    }

    /// Ends the watcher. No call of the listener begins after this method has returned, except
    /// [WatchListener#onClosed], which is the last one. Further calls of this method have no
    /// effect.
    @Override
    void close();
}
