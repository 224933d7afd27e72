package io.leme.client.grpc.stream;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.grpc.convert.WatchConverter;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// One watcher, across all calls of its stream: the revision at which it resumes, and the calls to
/// its listener.
///
/// Its state is guarded by the lock of its [WatchStream]. The methods whose names begin with `on`
/// run with that lock held. They queue calls to the listener, which the stream makes after it has
/// released the lock.
final class WatchSession implements Watcher {
    private static final long EVENT_OVERHEAD_BYTES = 128;
    private static final long SIGNAL_BYTES = 64;

    private final WatchRequest request;
    private final WatchListener listener;
    private final WatchStream stream;
    private final ListenerQueue queue;
    private final CompletableFuture<Long> created = new CompletableFuture<>();

    /// The first revision after those received; 0 until the store has reported its revision to a
    /// watcher that starts now.
    private long resumeRevision;

    /// The start revision that the current call was asked for, or 0. Unlike `resumeRevision` it
    /// does not follow progress, which older etcds may report ahead of events that are still to
    /// come.
    private long requestedRevision;

    /// The last progress that only the client asked for, or 0. Older etcds may report it ahead of
    /// events, so it does not move `resumeRevision`.
    private long quietRevision;

    /// What `quietRevision` was when the watcher was last created again. Only a compaction makes
    /// the watcher rely on it.
    private long skippableRevision;

    /// The highest revision that the store has reported.
    private long storeRevision;

    private long clusterId;
    private boolean endsWithCluster;
    private boolean loggedInAgain;
    private long lastEventRevision;

    private List<Event> fragments = new ArrayList<>();
    private boolean disconnectReported;
    private boolean connected;
    private boolean ended;
    private long watchId = -1;

    WatchSession(
            WatchRequest request,
            WatchListener listener,
            WatchStream stream,
            long bufferBytes,
            Consumer<Runnable> executor) {
        this.request = request;
        this.listener = listener;
        this.stream = stream;
        this.queue = new ListenerQueue(executor, bufferBytes, () -> stream.onRoom(this));
        this.resumeRevision = request.startRevision();
    }

    /// @throws StoreException if the client is closed
    void start() {
        stream.add(this);
    }

    /// Follows a list of this revision. Another cluster ends the watcher, whatever its revision,
    /// because listing again does no harm.
    void follow(long listRevision) {
        storeRevision = listRevision;
        endsWithCluster = true;
    }

    KeyRange keys() {
        return request.keys();
    }

    /// Whether the listener asks for progress itself.
    boolean tracksProgress() {
        return request.ownStream() && request.progressNotify();
    }

    /// Whether it goes on from a revision that the store has reported.
    boolean hasRevision() {
        return storeRevision > 0;
    }

    /// True once for a watcher whose creation was refused.
    boolean mayLogInAgain() {
        boolean first = !connected && !loggedInAgain;
        loggedInAgain = true;
        return first;
    }

    /// The id that the server assigned on the current call.
    long watchId() {
        return watchId;
    }

    boolean isEnded() {
        return ended;
    }

    ListenerQueue queue() {
        return queue;
    }

    /// Drops the fragments of an incomplete revision, because the store sends the whole of it
    /// again.
    io.leme.wire.rpc.WatchRequest createRequest(long id) {
        watchId = id;
        fragments = new ArrayList<>();
        return WatchConverter.create(id, request, resumeRevision);
    }

    @Override
    public CompletableFuture<Long> created() {
        return stream.context().handOver(created);
    }

    @Override
    public String lineage() {
        return stream.seen().summary();
    }

    @Override
    public void requestProgress() {
        stream.requestProgress();
    }

    @Override
    public void close() {
        stream.close(this);
    }

    void onCreated(long assignedId, ResponseHeader header) {
        long revision = header.getRevision();
        if (endsWithCluster && clusterId != 0 && clusterId != header.getClusterId()) {
            stream.fail(this, StoreExceptions.wentBack());
            return;
        }
        if (revision < storeRevision) {
            stream.failIfStoreIsBefore(storeRevision, this);
        }
        clusterId = header.getClusterId();
        storeRevision = Math.max(storeRevision, revision);
        skippableRevision = quietRevision;
        connected = true;
        loggedInAgain = false;
        if (disconnectReported) {
            disconnectReported = false;
            enqueue(SIGNAL_BYTES, listener::onResumed);
        }
        watchId = assignedId;
        requestedRevision = resumeRevision;
        if (resumeRevision == 0) {
            resumeRevision = revision + 1;
        }
        created.complete(revision);
    }

    /// @return whether the listener is too slow
    boolean onEvents(WatchResponse response) {
        fragments.addAll(response.getEventsList());
        List<Event> complete =
                fragments.subList(
                        0,
                        response.getFragment() ? startOfLastRevision(fragments) : fragments.size());
        List<Event> fresh = complete.stream().filter(this::isNew).toList();
        fragments = new ArrayList<>(fragments.subList(complete.size(), fragments.size()));
        if (fresh.isEmpty()) {
            return false;
        }
        lastEventRevision = fresh.get(fresh.size() - 1).getKv().getModRevision();
        resumeRevision = Math.max(resumeRevision, lastEventRevision + 1);
        if (fresh.get(0).getKv().getModRevision() <= quietRevision) {
            quietRevision = 0;
            skippableRevision = 0;
        }
        long sentAt = Math.max(lastEventRevision, response.getHeader().getRevision());
        storeRevision = Math.max(storeRevision, sentAt);
        long weight = fresh.stream().mapToLong(WatchSession::weight).sum();
        return enqueue(weight, () -> listener.onEvents(WatchConverter.batch(fresh, sentAt)));
    }

    /// Only the last revision of a fragment can go on in the next. The others are passed on at
    /// once, because etcd sends a thousand revisions in one batch.
    private static int startOfLastRevision(List<Event> events) {
        int start = events.size();
        long last = start == 0 ? 0 : events.get(start - 1).getKv().getModRevision();
        while (start > 0 && events.get(start - 1).getKv().getModRevision() == last) {
            start--;
        }
        return start;
    }

    /// False for a revision that was already delivered, which a member may send twice, and for one
    /// before the requested one, which older etcds send if that is still in their future.
    private boolean isNew(Event event) {
        long revision = event.getKv().getModRevision();
        return revision > lastEventRevision && revision >= requestedRevision;
    }

    private static long weight(Event event) {
        return EVENT_OVERHEAD_BYTES
                + event.getKv().getKey().size()
                + event.getKv().getValue().size()
                + event.getPrevKv().getValue().size();
    }

    /// Ignores a revision before the start, and one before what the listener has received, which a
    /// member reports while it lags behind the previous one.
    ///
    /// @param wanted false if only the client asked for it
    /// @return whether the listener is too slow
    boolean onProgress(long revision, boolean wanted) {
        boolean outdated = revision < request.startRevision() || revision < resumeRevision - 1;
        if (!connected || !fragments.isEmpty() || outdated) {
            return false;
        }
        storeRevision = Math.max(storeRevision, revision);
        if (!wanted) {
            quietRevision = revision;
            return false;
        }
        resumeRevision = Math.max(resumeRevision, revision + 1);
        return enqueue(SIGNAL_BYTES, () -> listener.onProgress(revision));
    }

    /// Moves on to a compacted revision if the watcher is known to have no events before it.
    ///
    /// @return whether the watcher can be created again
    boolean skipTo(long compactRevision) {
        boolean quiet =
                resumeRevision < compactRevision && compactRevision <= skippableRevision + 1;
        if (quiet) {
            resumeRevision = compactRevision;
        }
        return quiet;
    }

    /// Reports an outage once, however many attempts to reconnect fail.
    void onBroken(StoreException cause) {
        connected = false;
        if (!disconnectReported) {
            disconnectReported = true;
            enqueue(SIGNAL_BYTES, () -> listener.onDisconnected(cause));
        }
    }

    void onCompacted(long compactRevision) {
        enqueue(0, () -> listener.onCompacted(compactRevision));
        end(StoreExceptions.compacted());
    }

    void onRefused(StoreException cause) {
        queue.add(0, () -> listener.onError(cause));
        end(cause);
    }

    void onClosed() {
        queue.clear();
        end(StoreExceptions.closed());
    }

    private boolean enqueue(long weight, Runnable call) {
        return queue.add(weight, () -> callListener(call));
    }

    /// Ends the watcher if its listener throws, because the listener has missed a change.
    private void callListener(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException | Error thrown) {
            stream.fail(this, listenerFailed(thrown));
        }
    }

    static StoreException listenerFailed(Throwable thrown) {
        return new StoreException(
                ErrorFamily.BROKEN, ErrorCode.INTERNAL, "the watch listener failed", thrown);
    }

    /// Drops the pending calls, because the listener has failed or the store has lost their events.
    void onFailed(StoreException failure) {
        queue.clear();
        onRefused(failure);
    }

    private void end(StoreException reason) {
        ended = true;
        created.completeExceptionally(reason);
        queue.complete(listener::onClosed);
    }
}
