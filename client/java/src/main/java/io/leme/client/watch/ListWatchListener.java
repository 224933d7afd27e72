package io.leme.client.watch;

import io.leme.client.error.StoreException;
import io.leme.client.kv.KeyValue;
import java.util.List;

/// Receives keys and then their changes from [Watches#listAndWatch]. Calls are made one at a time,
/// in order, on the client's executor. An exception ends the watcher with [#onError].
public interface ListWatchListener {
    /// All keys at one revision, in key order: at the start, and after changes were lost to a
    /// compaction or a restore. They replace all that was delivered before, so a missing key has
    /// been deleted.
    void onList(List<KeyValue> kvs, long revision);

    /// The changes that follow the last call.
    void onEvents(WatchBatch batch);

    /// The store refused a request, or the client can't continue, and the watcher has ended. Broken
    /// connections and compactions are not errors.
    void onError(StoreException error);
}
