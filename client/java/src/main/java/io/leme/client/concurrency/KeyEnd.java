package io.leme.client.concurrency;

import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.InternalListener;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.ListWatchListener;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.Watcher;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Watches one key until it is deleted or no longer meets a condition, also across compactions and
/// restores.
final class KeyEnd implements AutoCloseable {
    private final CompletableFuture<Void> seen = new CompletableFuture<>();
    private final Predicate<KeyValue> lasts;
    private final Watcher watcher;

    KeyEnd(LemeClient client, ByteSequence key, Predicate<KeyValue> lasts) {
        this.lasts = lasts;
        this.watcher = client.watches().listAndWatch(KeyRange.single(key), new KeyChanges());
    }

    /// Fails if the store refuses to read or watch the key.
    CompletableFuture<Void> seen() {
        return seen;
    }

    @Override
    public void close() {
        watcher.close();
    }

    private final class KeyChanges implements ListWatchListener, InternalListener {
        @Override
        public void onList(List<KeyValue> kvs, long revision) {
            if (kvs.stream().noneMatch(lasts)) {
                seen.complete(null);
            }
        }

        @Override
        public void onEvents(WatchBatch batch) {
            for (WatchEvent event : batch.events()) {
                if (event.type() == WatchEvent.Type.DELETE || !lasts.test(event.kv())) {
                    seen.complete(null);
                }
            }
        }

        @Override
        public void onError(StoreException error) {
            seen.completeExceptionally(error);
        }
    }
}
