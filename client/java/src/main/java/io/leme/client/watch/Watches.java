package io.leme.client.watch;

import io.leme.client.error.StoreException;
import io.leme.client.kv.KeyRange;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/// Starts watchers.
public interface Watches {
    /// Starts a watcher, and returns before the store has created it: see [Watcher#created].
    Watcher watch(WatchRequest request, WatchListener listener);

    /// Passes each change of these keys to a function, from [Watcher#created] on. An error that
    /// ends the watcher is logged.
    default Watcher watch(KeyRange keys, Consumer<WatchEvent> onEvent) {
        return watch(WatchRequest.of(keys), LambdaListener.loggingErrors(keys, onEvent));
    }

    /// Passes each event to a function, which may block. A [WatchBatch] that has begun is passed on
    /// to its end, also if the watcher is closed meanwhile.
    ///
    /// @param onError receives the error that ends the watcher, such as `COMPACTED`
    default Watcher watch(
            WatchRequest request, Consumer<WatchEvent> onEvent, Consumer<StoreException> onError) {
        return watch(request, new LambdaListener(request.keys(), onEvent, onError));
    }

    /// The events as a publisher. Each subscription starts a watcher on a stream of its own, which
    /// is not read while the subscriber has no demand and the watcher's buffer is full. It fails
    /// with a [StoreException], such as `COMPACTED`, and completes when the client is closed.
    default Flow.Publisher<WatchEvent> publisher(WatchRequest request) {
        throw new UnsupportedOperationException("this client does not publish events");
    }

    /// Reads keys and then watches them, without a gap. If changes were compacted before they could
    /// be delivered, it reads the keys again. [Watcher#created] completes with the revision of the
    /// first list, after the listener has received it.
    default Watcher listAndWatch(KeyRange keys, ListWatchListener listener) {
        throw new UnsupportedOperationException("this client does not list and watch");
    }

    /// Asks whether the store has the history that a watcher has seen, before a saved copy of some
    /// keys is continued. Leme detects a restore and another cluster. With etcd, only another
    /// cluster's id is detected. Neither checks that the store has reached the revision.
    ///
    /// @param key any that the client may watch
    /// @param lineage from [Watcher#lineage], and not empty
    /// @param revision up to which the copy has every event
    default CompletableFuture<Boolean> continues(KeyRange key, String lineage, long revision) {
        throw new UnsupportedOperationException("this client does not compare histories");
    }
}
