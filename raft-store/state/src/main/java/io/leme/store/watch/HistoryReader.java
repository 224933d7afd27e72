package io.leme.store.watch;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/// Reads past events for unsynced watchers, several of which share one read: a bounded number of
/// revisions for each, encoded and ready to send. Runs outside of the hub's thread.
record HistoryReader(ReadViewSource views, EventEncoder encoder) {
    static final int FIRST_CHUNK = 64;
    private static final int SMALLEST_CHUNK = 4;

    /// etcd's bound on the revisions of one catch-up message.
    private static final int LARGEST_CHUNK = 1000;

    private static final int TARGET_BYTES = 1 << 20;

    /// The next events that one watcher needs: at most `revisions` revisions with events in the
    /// range of `selection`, from revision `from` on.
    ///
    /// @param starts ascending revisions at which a message has to begin, because other watchers
    ///   continue there
    record Request(EventSelection selection, long from, int revisions, List<Long> starts) {}

    /// The result of one request.
    sealed interface Result {
        /// Messages to send. They hold all events up to `scannedTo`; the store was at `revision`.
        ///
        /// @param next the number of revisions to request next time
        record Chunk(List<RevisionBatcher.Piece> pieces, long scannedTo, long revision, int next)
                implements Result {
            /// Whether no message has revisions both before and after `next`.
            boolean beginsAt(long next) {
                return pieces.stream()
                        .noneMatch(piece -> piece.first() < next && next <= piece.last());
            }
        }

        record Compacted(long compactRevision) implements Result {}
    }

    /// @return the results of the requests, in the same order
    List<Result> read(List<Request> requests) {
        try (ReadView view = views.open()) {
            return read(requests, view);
        }
    }

    private List<Result> read(List<Request> requests, ReadView view) {
        long compacted = view.compactRevision();
        long to = view.revision();
        List<SharedHistoryResult> shares =
                requests.stream()
                        .map(request -> new SharedHistoryResult(request, encoder))
                        .toList();
        List<SharedHistoryResult> open =
                shares.stream()
                        .filter(share ->
                                share.request().from() >= compacted && share.request().from() <= to)
                        .toList();
        long scannedTo = open.isEmpty() ? to : read(open, view, to);

        List<Result> found = new ArrayList<>(requests.size());
        for (SharedHistoryResult share : shares) {
            found.add(
                    share.request().from() < compacted
                            ? new Result.Compacted(compacted)
                            : chunk(share, share.readTo(scannedTo), to));
        }
        return found;
    }

    /// @return the last revision that was read completely
    private static long read(List<SharedHistoryResult> shares, ReadView view, long to) {
        long from = Long.MAX_VALUE;
        long revisions = 0;
        boolean withPrevious = false;
        RequestIndex index = new RequestIndex();
        for (SharedHistoryResult share : shares) {
            Request request = share.request();
            from = Math.min(from, request.from());
            revisions += request.revisions();
            withPrevious |= request.selection().withPrevious();
            index.add(share);
        }
        int most = (int) Math.min(Integer.MAX_VALUE, revisions);
        ReadView.History history = view.history(index::isRequested, from, to, most, withPrevious);
        for (RevisionEvents revision : history.revisions()) {
            for (Event event : revision.events()) {
                EncodedEvent shared = new EncodedEvent(event);
                index.of(event.kv().key())
                        .forEach(share -> share.offer(revision.revision(), shared));
            }
        }
        return history.scannedTo();
    }

    /// Requests by the keys and ranges that they need.
    private static final class RequestIndex {
        private final Map<Bytes, List<SharedHistoryResult>> byKey = new HashMap<>();
        private final IntervalTree<List<SharedHistoryResult>> byRange = new IntervalTree<>();

        private void add(SharedHistoryResult share) {
            KeyInterval range = share.request().selection().range();
            if (range.isSingle()) {
                byKey.computeIfAbsent(range.from(), _ -> new ArrayList<>(1)).add(share);
                return;
            }
            List<SharedHistoryResult> known = byRange.get(range);
            if (known == null) {
                known = new ArrayList<>(1);
                byRange.put(range, known);
            }
            known.add(share);
        }

        private boolean isRequested(Bytes key) {
            return !of(key).isEmpty();
        }

        private List<SharedHistoryResult> of(Bytes key) {
            List<SharedHistoryResult> single = byKey.getOrDefault(key, List.of());
            if (byRange.size() == 0) {
                return single;
            }
            List<SharedHistoryResult> all = new ArrayList<>(single);
            byRange.visit(key, all::addAll);
            return all;
        }
    }

    private static Result.Chunk chunk(SharedHistoryResult share, long readTo, long to) {
        List<RevisionBatcher.Piece> pieces = share.pieces();
        long bytes = pieces.stream().mapToLong(piece -> piece.events().bytes()).sum();
        return new Result.Chunk(pieces, readTo, to, nextChunk(share.request().revisions(), bytes));
    }

    /// Large events make the next chunk smaller, so that all chunks take about the same memory.
    private static int nextChunk(int revisions, long bytes) {
        if (bytes > TARGET_BYTES) {
            return Math.max(SMALLEST_CHUNK, revisions / 4);
        }
        return bytes < TARGET_BYTES / 4 ? Math.min(LARGEST_CHUNK, revisions * 4) : revisions;
    }

    /// Collects what one request needs of a read that it shares with others: events of its
    /// selection, from its first revision on, up to its maximum number of revisions.
    private static final class SharedHistoryResult {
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

        /// Adds an event if the request needs it. Its key must be in the range of the selection,
        /// and events must come in the order of their revisions.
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

        /// The last revision of which it has all events, if the shared read covered everything up
        /// to `scannedTo`.
        long readTo(long scannedTo) {
            return full ? lastRevision : scannedTo;
        }
    }
}
