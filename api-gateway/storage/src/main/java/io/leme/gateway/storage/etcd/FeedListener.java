package io.leme.gateway.storage.etcd;

import io.leme.client.error.StoreException;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.gateway.storage.keyed.StorageFailure;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Forwards the events of a watcher to the listener of a feed.
///
/// Threads: the client makes one call at a time. While the listener waits for room in its buffer,
/// the client reads nothing more from this feed's stream.
final class FeedListener implements WatchListener {
    private static final Logger LOG = LoggerFactory.getLogger(FeedListener.class);

    private final KeySpace.Listener listener;

    FeedListener(KeySpace.Listener listener) {
        this.listener = listener;
    }

    @Override
    public void onEvents(WatchBatch batch) {
        try {
            forward(batch.events());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            listener.onEnd(
                    new StorageFailure(StorageFailure.Kind.UNAVAILABLE, "interrupted", stopped));
        }
    }

    @Override
    public void onProgress(long revision) {
        try {
            listener.onProgress(revision);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            listener.onEnd(
                    new StorageFailure(StorageFailure.Kind.UNAVAILABLE, "interrupted", stopped));
        }
    }

    @Override
    public void onCompacted(long compactRevision) {
        listener.onEnd(
                new StorageFailure(
                        StorageFailure.Kind.COMPACTED, "compacted up to " + compactRevision));
    }

    @Override
    public void onError(StoreException error) {
        listener.onEnd(EtcdKeySpace.translate(error));
    }

    @Override
    public void onDisconnected(StoreException cause) {
        LOG.info("The watch of the store is interrupted and will resume: {}", cause.text());
    }

    private void forward(List<WatchEvent> events) throws InterruptedException {
        int next = 0;
        while (next < events.size()) {
            long revision = events.get(next).kv().modRevision();
            List<KeySpace.KeyChange> changes = new ArrayList<>(1);
            while (next < events.size() && events.get(next).kv().modRevision() == revision) {
                changes.add(changeOf(events.get(next++)));
            }
            listener.onRevision(revision, changes);
        }
    }

    private static KeySpace.KeyChange changeOf(WatchEvent event) {
        KeyValue kv = event.kv();
        KeyValue previous = event.previous();
        byte[] before = previous == null ? null : previous.value().array();
        byte[] after = event.type() == WatchEvent.Type.PUT ? kv.value().array() : null;
        return new KeySpace.KeyChange(
                kv.key().toUtf8(), before, after, after != null && kv.version() == 1);
    }
}
