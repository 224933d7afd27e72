package io.leme.gateway.storage.etcd;

import io.leme.client.watch.Watcher;
import io.leme.gateway.storage.keyed.KeySpace;

/// A feed of a key space, backed by a watcher of the store's client.
///
/// @param watcher resumes automatically after a broken connection
/// @param progress whether progress requests to the store are reliable
record EtcdFeed(Watcher watcher, ProgressSupport progress) implements KeySpace.Feed {
    @Override
    public void requestProgress() {
        if (progress.isReliable()) {
            watcher.requestProgress();
        }
    }

    @Override
    public void close() {
        watcher.close();
    }
}
