package io.leme.store.watch;

import java.util.Iterator;
import java.util.List;

/// Collects what one request needs of a read that it shares with others: events of its selection,
/// from its first revision on, up to its maximum number of revisions.
final class SharedHistoryResult {
    private final HistoryReader.Request request;
    private final RevisionBatcher batch;
    private final Iterator<Long> starts;
    private long nextStart;
    private long lastRevision = -1;
    private int revisions;
    private boolean full;

    SharedHistoryResult(HistoryReader.Request request, EventEncoder encoder) {
        this.request = request;
        this.batch = new RevisionBatcher(encoder, request.selection().withPrevious());
        this.starts = request.starts().iterator();
        advanceStart();
    }

    HistoryReader.Request request() {
        return request;
    }

    /// Adds an event if the request needs it. Its key must be in the range of the selection, and
    /// events must come in the order of their revisions.
    void offer(long revision, EncodedEvent shared) {
        if (full || revision < request.from()) {
            return;
        }
        if (revision != lastRevision) {
            if (revisions == request.revisions()) {
                full = true;
                return;
            }
            revisions++;
            lastRevision = revision;
            splitBefore(revision);
        }
        if (request.selection().accepts(shared.event())) {
            batch.add(revision, shared);
        }
    }

    private void splitBefore(long revision) {
        while (revision >= nextStart) {
            batch.split();
            advanceStart();
        }
    }

    private void advanceStart() {
        nextStart = starts.hasNext() ? starts.next() : Long.MAX_VALUE;
    }

    List<RevisionBatcher.Piece> pieces() {
        return batch.pieces();
    }

    /// The last revision of which it has all events, if the shared read covered everything up to
    /// `scannedTo`.
    long readTo(long scannedTo) {
        return full ? lastRevision : scannedTo;
    }
}
