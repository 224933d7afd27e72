package io.leme.store.watch;

import java.util.ArrayList;
import java.util.List;

/// Makes messages of event batches. For watchers that asked for it, a batch above the size limit is
/// split into several messages (etcd: `fragment` of a watch request).
final class EventFragmenter {
    private static final int FRAGMENT_OVERHEAD = 512 * 1024;

    private final int fragmentBytes;

    EventFragmenter(int maxRequestBytes) {
        this.fragmentBytes = maxRequestBytes + FRAGMENT_OVERHEAD;
    }

    /// Whether the batch fits into one message.
    boolean isWhole(HubWatcher watcher, EventBatch batch) {
        return !watcher.fragment || batch.bytes() < fragmentBytes;
    }

    /// One message with the whole batch.
    static WatchMessage.Events whole(HubWatcher watcher, EventBatch batch, long revision) {
        return new WatchMessage.Events(watcher.id, revision, batch, false);
    }

    /// At least one message.
    ///
    /// @param revision for the response header
    List<WatchMessage.Events> messages(HubWatcher watcher, EventBatch batch, long revision) {
        if (isWhole(watcher, batch)) {
            return List.of(whole(watcher, batch, revision));
        }

        List<EventBatch> parts = batch.pieces(fragmentBytes);
        List<WatchMessage.Events> messages = new ArrayList<>(parts.size());
        for (int i = 0; i < parts.size(); i++) {
            boolean more = i < parts.size() - 1;
            messages.add(new WatchMessage.Events(watcher.id, revision, parts.get(i), more));
        }
        return messages;
    }
}
