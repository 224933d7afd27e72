package io.leme.client;

import io.leme.client.error.StoreException;
import io.leme.client.fake.RecordedWatch;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/// Starts watchers on keys with the prefix `a`, and records their events.
abstract class WatcherTestBase extends ClientTestBase {
    static final WatchRequest ALL_A = WatchRequest.of(KeyRange.prefix(ByteSequence.utf8("a")));

    final RecordedWatch seen = new RecordedWatch();

    /// Returns when the server has created the watcher.
    final Watcher watch(WatchRequest request) throws ExecutionException, InterruptedException {
        Watcher watcher = client.watches().watch(request, seen);
        watcher.created().get();
        return watcher;
    }

    static WatchListener onEvents(Consumer<WatchBatch> what) {
        return new WatchListener() {
            @Override
            public void onEvents(WatchBatch batch) {
                what.accept(batch);
            }

            @Override
            public void onCompacted(long compactRevision) {}

            @Override
            public void onError(StoreException error) {}
        };
    }
}
