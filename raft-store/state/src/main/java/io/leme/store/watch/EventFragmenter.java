package io.leme.store.watch;

import java.util.List;

/// Makes messages of event batches. For watchers that asked for it, a batch above the size limit is
/// split into several messages (etcd: `fragment` of a watch request).
final class EventFragmenter {
    private static final int FRAGMENT_OVERHEAD = 512 * 1024;

    private final int fragmentBytes;

    EventFragmenter(int maxRequestBytes) {
        this.fragmentBytes = maxRequestBytes + FRAGMENT_OVERHEAD;
    }

    /// Sends or queues a piece. Returns false when the queue of the client is full or the piece
    /// ends the watcher; the watcher's `next` is then the first revision of the piece.
    ///
    /// @param revision for the response header
    boolean offer(HubWatcher watcher, RevisionBatcher.Piece piece, long revision) {
        WatchSendQueue queue = watcher.stream.sendQueue;
        if (watcher.endAt(piece) > 0 || !queue.takesEvents(piece.events())) {
            watcher.next = piece.first();
            return false;
        }
        watcher.idle = false;
        EventBatch batch = piece.events();
        if (!watcher.fragment || batch.bytes() < fragmentBytes) {
            queue.add(new WatchMessage.Events(watcher.id, revision, batch, false));
            return true;
        }

        List<EventBatch> parts = batch.pieces(fragmentBytes);
        for (int i = 0; i < parts.size(); i++) {
            boolean more = i < parts.size() - 1;
            queue.add(new WatchMessage.Events(watcher.id, revision, parts.get(i), more));
        }
        return true;
    }
}
