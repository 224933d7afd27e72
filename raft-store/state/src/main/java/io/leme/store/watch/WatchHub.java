package io.leme.store.watch;

import io.leme.store.base.Bytes;
import io.leme.store.base.StoreBudget;
import io.leme.store.base.Usage;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.OmittedEvents;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.watch.WatchMessage.Canceled;
import io.leme.store.watch.WatchMessage.Compacted;
import io.leme.store.watch.WatchMessage.Created;
import io.leme.store.watch.WatchMessage.Progress;
import io.leme.store.watch.WatchMessage.Refused;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Registers watchers and sends them the events of each applied revision. Watchers that start in
/// the past, or whose clients read slowly, get their events from storage ([HistoryDelivery]).
///
/// Threads: everything runs on the hub's event loop, except that history is read on `history`.
/// [#replaced] and the methods of [HubWatchStream] only queue a task.
public final class WatchHub implements AutoCloseable {
    private static final String DUPLICATE_ID =
            "mvcc: duplicate watch ID provided on the WatchStream";
    private static final String EMPTY_RANGE = "mvcc: watcher range is empty";

    /// Bounds the delay of a write if a round turns out to be larger than the one before.
    private static final int FEW_WATCHERS = 500;

    private static final int FEW_RECEIVERS = 8;

    /// A round ends after the revision with which events have matched so many groups. Thousands of
    /// overlapping ranges then fill their clients' queues, and not the heap.
    private static final int MAX_MATCHES_PER_ROUND = 50_000;

    private final ReadViewSource views;
    private final EventEncoder encoder;
    private final HubEventLoop eventLoop;
    private final EventFragmenter fragmenter;
    private final HistoryDelivery history;
    private final HistoryListener historyListener = new HistoryListener();
    private final SyncedWatcherIndex synced = new SyncedWatcherIndex();
    private final List<WatchSendQueue> unflushed = new ArrayList<>();
    private final Set<HubWatchStream> watching = new HashSet<>();
    private final WatchCounters counters = new WatchCounters();
    private final WatcherMemory memory = new WatcherMemory(StoreBudget.ofHeap().watcherBytes());
    private final QueuedEvents queued = new QueuedEvents(StoreBudget.ofHeap().watchQueueBytes());

    /// This map is guarded by its own monitor.
    private final Map<Object, WatchConnection> connections = new HashMap<>();

    /// The number of watchers that got events in the last round.
    private volatile int receivers;

    private long matchesInRound;

    /// The last revision that all synced watchers have received.
    private long delivered;

    /// The last revision that [#changed] was called with.
    private volatile long changed;

    /// The numbers of watchers, of those among them that are unsynced, and of streams.
    public record Counts(int watchers, int unsynced, int streams) {}

    /// `failure` is notified of an error that leaves the hub in an unknown state.
    public WatchHub(
            ReadViewSource views,
            EventEncoder encoder,
            Executor history,
            int maxRequestBytes,
            Consumer<Throwable> failure) {
        this.views = views;
        this.encoder = encoder;
        this.fragmenter = new EventFragmenter(maxRequestBytes);
        this.history =
                new HistoryDelivery(
                        views, encoder, history, this::run, fragmenter, historyListener);
        this.eventLoop = new HubEventLoop(this::deliver, this::resync, this::flush, failure);
    }

    /// Starts to deliver, from the current revision of the store on.
    public void start() {
        eventLoop.run(this::resync);
        eventLoop.start();
    }

    public TenantSpace space(Bytes prefix) {
        return new TenantSpace(prefix, views);
    }

    public HubWatchStream open(WatchSink sink) {
        counters.streams.incrementAndGet();
        synchronized (connections) {
            WatchConnection connection =
                    connections.computeIfAbsent(
                            sink.connection(),
                            id -> new WatchConnection(id, queued.share(), this::run));
            connection.streams++;
            return new HubWatchStream(this, history, sink, connection);
        }
    }

    /// Passes on applied revisions, in order. Never blocks.
    ///
    /// Without watchers nothing is queued. No event is lost by that: [#create] counts the first
    /// watcher before it reads `changed`, and this method sets `changed` before it reads the count,
    /// so that at least one of the two sees the other.
    public void changed(List<RevisionEvents> revisions) {
        changed = revisions.getLast().revision();
        int watchers = counters.watchers.get();
        boolean isSmall = watchers <= FEW_WATCHERS && receivers <= FEW_RECEIVERS;
        if (watchers > 0 && !(isSmall && eventLoop.deliverHere(revisions))) {
            eventLoop.changed(revisions);
        }
    }

    /// The whole state was replaced, so the last delivered revision may have gaps before it.
    public void replaced() {
        eventLoop.run(this::resync);
    }

    /// Ends all watchers as compacted, because the store no longer has the history that they know.
    /// Called by the thread that calls [#changed].
    public void historyBroken() {
        long revision;
        try (ReadView view = views.open()) {
            revision = view.revision();
        }
        changed = revision;
        eventLoop.run(() -> {
            for (HubWatchStream stream : watching) {
                stream.watchers.forEach(watcher -> historyListener.compacted(watcher, revision));
            }
            delivered = revision;
            history.forgetIndex();
        });
    }

    /// Whether a watcher of `key` may have asked for previous values. Never blocks.
    public boolean needsPreviousValue(Bytes key) {
        return counters.withPrevious.get() > 0 && counters.previousValues.mayContain(key);
    }

    public Counts counts() {
        return counters.counts();
    }

    /// The bytes that watchers take.
    public Usage memory() {
        return memory.usage();
    }

    @Override
    public void close() {
        eventLoop.close();
    }

    void run(Runnable task) {
        eventLoop.run(task);
    }

    /// Has the queue flushed when the event loop has no more tasks.
    void unflushed(WatchSendQueue sendQueue) {
        unflushed.add(sendQueue);
    }

    private void flush() {
        unflushed.forEach(WatchSendQueue::flush);
        unflushed.clear();
    }

    void create(HubWatchStream stream, WatcherSpec request) {
        skipUnwatchedRevisions(counters.watchers.getAndIncrement());
        String refusal = admit(stream, request);
        if (refusal != null) {
            counters.watchers.decrementAndGet();
            stream.sendQueue.add(new Refused(refusal, delivered));
            return;
        }

        long id = request.id() == 0 ? stream.watchers.freeId() : request.id();
        long next = request.startRevision() == 0 ? delivered + 1 : request.startRevision();
        HubWatcher watcher = new HubWatcher(id, stream, request, next);
        stream.watchers.add(watcher);
        watching.add(stream);
        counters.countSelection(watcher.selection, 1);
        stream.sendQueue.add(new Created(id, delivered));
        if (next > delivered) {
            synced.add(watcher);
        } else {
            unsync(watcher, next);
        }
        if (next < request.firstRevision()) {
            historyListener.compacted(watcher, request.firstRevision());
        }
    }

    /// Reserves the memory of a watcher that it does not refuse.
    private @Nullable String admit(HubWatchStream stream, WatcherSpec request) {
        if (request.selection().range().isEmpty()) {
            return EMPTY_RANGE;
        }
        if (request.id() != 0 && stream.watchers.contains(request.id())) {
            return DUPLICATE_ID;
        }
        if (request.startRevision() < 0) {
            return StoreError.COMPACTED.text();
        }
        return memory.tryAdd(stream.connection, request.selection())
                ? null
                : StoreError.TOO_MANY_WATCHERS.text();
    }

    /// Revisions that were applied while there was no watcher were not queued. They count as
    /// delivered, because responses carry the current revision of the store.
    private void skipUnwatchedRevisions(int watchers) {
        if (watchers == 0) {
            delivered = Math.max(delivered, changed);
        }
    }

    void refuse(HubWatchStream stream, String reason) {
        skipUnwatchedRevisions(counters.watchers.get());
        stream.sendQueue.add(new Refused(reason, delivered));
    }

    void cancel(HubWatchStream stream, long id) {
        skipUnwatchedRevisions(counters.watchers.get());
        HubWatcher watcher = stream.watchers.remove(id);
        if (watcher != null) {
            drop(watcher);
            memory.remove(watcher);
            stream.sendQueue.add(new Canceled(id, delivered));
        }
    }

    void closed(HubWatchStream stream) {
        List<HubWatcher> watchers = new ArrayList<>(stream.watchers.size());
        stream.watchers.forEach(watchers::add);
        release(watchers, stream.connection);
        stream.watchers.clear();
        watching.remove(stream);
        counters.streams.decrementAndGet();
    }

    /// Removes the watchers of a closed stream, and then the stream from its connection.
    private void release(List<HubWatcher> watchers, WatchConnection connection) {
        for (int i = 0; i < HubEventLoop.WATCHERS_PER_TASK && !watchers.isEmpty(); i++) {
            HubWatcher watcher = watchers.removeLast();
            drop(watcher);
            memory.remove(watcher);
        }
        if (!watchers.isEmpty()) {
            connection.execute(() -> release(watchers, connection));
            return;
        }
        synchronized (connections) {
            if (--connection.streams == 0) {
                connections.remove(connection.id);
            }
        }
    }

    /// Answers a progress request, if all watchers of the stream are up to date.
    void progress(HubWatchStream stream) {
        skipUnwatchedRevisions(counters.watchers.get());
        boolean allSynced =
                stream.unsynced.isEmpty()
                        && (stream.highestNext <= delivered + 1
                                || stream.watchers.allMatch(this::needsNothing));
        if (allSynced && !stream.watchers.isEmpty()) {
            stream.sendQueue.add(new Progress(WatchMessage.NO_WATCHER, delivered));
        }
    }

    /// Sends progress notifications to watchers without events since the last call. Clients that do
    /// not read get none, because notifications would pile up.
    void notifyProgress(HubWatchStream stream) {
        if (!stream.sendQueue.isEmpty()) {
            return;
        }
        skipUnwatchedRevisions(counters.watchers.get());
        stream.watchers.forEach(watcher -> {
            if (watcher.progressNotify && watcher.idle && isUpToDate(watcher)) {
                stream.sendQueue.add(new Progress(watcher.id, delivered));
            }
            watcher.idle = true;
        });
    }

    private final class HistoryListener implements HistoryDelivery.Listener {
        @Override
        public boolean sync(HubWatcher watcher) {
            if (watcher.next <= delivered) {
                return false;
            }
            counters.unsynced.decrementAndGet();
            synced.add(watcher);
            return true;
        }

        /// The id stays in use until the client cancels the watcher, as in etcd.
        @Override
        public void compacted(HubWatcher watcher, long compactRevision) {
            if (!watcher.canceled) {
                drop(watcher);
                watcher.stream.sendQueue.add(new Compacted(watcher.id, compactRevision));
            }
        }
    }

    /// Delivers all queued revisions in one round: events are matched once, and grouped by the
    /// watchers that receive the same ones.
    private void deliver(List<RevisionEvents> revisions) {
        List<WatcherGroup> touched = new ArrayList<>();
        for (RevisionEvents revision : revisions) {
            if (matchesInRound >= MAX_MATCHES_PER_ROUND) {
                endRound(touched);
                flush();
            }
            if (revision.revision() > delivered) {
                if (revision.omitted() != null) {
                    endRound(touched);
                    unsyncWatchersOf(revision.omitted(), revision.revision());
                }
                match(revision, touched);
                history.delivered(revision);
                delivered = revision.revision();
            }
        }
        endRound(touched);
    }

    private void unsyncWatchersOf(OmittedEvents events, long lastRevision) {
        for (HubWatcher watcher : synced.watchersOf(events::mayOverlap)) {
            if (watcher.next <= lastRevision) {
                synced.remove(watcher);
                unsync(
                        watcher,
                        Math.max(watcher.next, Math.max(events.firstRevision(), delivered + 1)));
            }
        }
    }

    private void endRound(List<WatcherGroup> touched) {
        int sent = 0;
        for (WatcherGroup group : touched) {
            sent += send(group);
            group.endRound();
        }
        touched.clear();
        matchesInRound = 0;
        receivers = sent;
    }

    private void match(RevisionEvents revision, List<WatcherGroup> touched) {
        for (Event event : revision.events()) {
            EncodedEvent shared = new EncodedEvent(event);
            synced.visit(
                    event.kv().key(),
                    group -> {
                        if (group.add(
                                revision, shared, ++matchesInRound <= HistoryRead.MAX_MATCHES)) {
                            touched.add(group);
                        }
                    });
        }
    }

    /// Sends the round's events to the watchers of `group`, and returns the number of watchers.
    ///
    /// Apply reads large previous values only for keys whose watchers want them, so revisions from
    /// just before a watcher was created may lack them. The watcher then catches up from history.
    private int send(WatcherGroup group) {
        int watchers = 0;
        long first = group.firstRevision();
        List<RevisionBatcher.Piece> shared = group.piecesFrom(first, encoder);
        List<HubWatcher> behind = new ArrayList<>();
        for (HubWatcher watcher = group.first; watcher != null; watcher = watcher.after) {
            if (++watchers == FEW_RECEIVERS) {
                shared.forEach(piece -> piece.events().join());
            }
            List<RevisionBatcher.Piece> pieces =
                    watcher.next <= first ? shared : group.piecesFrom(watcher.next, encoder);
            if (group.incomplete && !pieces.isEmpty()) {
                watcher.next = pieces.getFirst().first();
                behind.add(watcher);
            } else if (!send(watcher, pieces)) {
                behind.add(watcher);
            }
        }
        for (HubWatcher watcher : behind) {
            synced.remove(watcher);
            unsync(watcher, watcher.next);
        }
        return watchers;
    }

    /// Returns false when the queue of the client is full; `next` is then the first revision that
    /// was not queued.
    private boolean send(HubWatcher watcher, List<RevisionBatcher.Piece> pieces) {
        for (RevisionBatcher.Piece piece : pieces) {
            if (!fragmenter.offer(watcher, piece, piece.last())) {
                return false;
            }
        }
        return true;
    }

    /// Continues at the current revision of the store. Revisions before it may not have been
    /// delivered, so watchers that lack some get them from history.
    private void resync() {
        history.forgetIndex();
        List<HubWatcher> all = new ArrayList<>();
        synced.drainTo(all);
        long before = delivered;
        try (ReadView view = views.open()) {
            delivered = Math.max(delivered, view.revision());
        }
        for (HubWatcher watcher : all) {
            watcher.next = Math.max(watcher.next, before + 1);
            if (watcher.next > delivered) {
                synced.add(watcher);
            } else {
                unsync(watcher, watcher.next);
            }
        }
    }

    private void unsync(HubWatcher watcher, long from) {
        watcher.next = from;
        counters.unsynced.incrementAndGet();
        watcher.stream.unsynced.add(watcher);
        history.serve(watcher.stream);
    }

    /// Watchers that were ended by a compaction get no more events.
    private boolean needsNothing(HubWatcher watcher) {
        return watcher.canceled || isUpToDate(watcher);
    }

    private boolean isUpToDate(HubWatcher watcher) {
        return watcher.isSynced() && watcher.next <= delivered + 1;
    }

    private void drop(HubWatcher watcher) {
        if (watcher.canceled) {
            return;
        }

        watcher.canceled = true;
        counters.countSelection(watcher.selection, -1);
        counters.watchers.decrementAndGet();
        if (watcher.isSynced()) {
            synced.remove(watcher);
        } else {
            counters.unsynced.decrementAndGet();
            watcher.stream.unsynced.remove(watcher);
        }
    }
}
