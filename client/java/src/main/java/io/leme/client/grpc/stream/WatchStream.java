package io.leme.client.grpc.stream;

import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.Backoff;
import io.leme.client.grpc.channel.ClientContext;
import io.leme.client.grpc.channel.EndpointChannel;
import io.leme.client.grpc.channel.ResultFuture;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Projection;
import io.leme.client.kv.RangeOptions;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watchers that share one stream, which reconnects when it breaks.
///
/// While there is a watcher there is a [WatchCall], or a backoff before the next one. Each call
/// begins by creating all watchers again, each at the revision where it resumes.
///
/// The stream asks for progress every 3 s. So it knows how far a watcher without events has come,
/// and can resume it after the store has compacted the revision of its last event.
///
/// One lock guards the state of the stream, its sessions and its call. Callers, network threads,
/// the timer and listener queues enter through [#runLocked]; listeners are called after the
/// release.
final class WatchStream {
    private static final Logger LOG = LoggerFactory.getLogger(WatchStream.class);

    private static final long PROGRESS_INTERVAL_SECONDS = 3;
    private static final long RECHECK_MILLIS = 1000;
    private static final RangeOptions COUNT =
            RangeOptions.standard().withProjection(Projection.COUNT_ONLY);

    private final ClientContext context;
    private final Kv kv;
    private final LongSupplier watchIds;
    private final Runnable onEmpty;
    private final Backoff backoff;
    private final StreamLock lock = new StreamLock();
    private final SeenHistory seen = new SeenHistory();
    private final Set<WatchSession> sessions = new LinkedHashSet<>();

    /// Sessions whose queue exceeds its limit.
    private final Set<WatchSession> slow = new HashSet<>();

    private @Nullable WatchCall current;
    private @Nullable Future<?> progressRequests;
    private boolean reconnecting;
    private boolean closed;

    /// @param onEmpty runs when the last watcher has ended
    WatchStream(ClientContext context, Kv kv, LongSupplier watchIds, Runnable onEmpty) {
        this.context = context;
        this.kv = kv;
        this.watchIds = watchIds;
        this.onEmpty = onEmpty;
        this.backoff = context.newBackoff();
    }

    ClientContext context() {
        return context;
    }

    SeenHistory seen() {
        return seen;
    }

    long nextWatchId() {
        return watchIds.getAsLong();
    }

    void runLocked(Runnable action) {
        lock.runLocked(action);
    }

    /// Does nothing for a watcher that was closed before it started.
    void add(WatchSession session) {
        runLocked(() -> {
            if (closed) {
                throw StoreExceptions.closed();
            }
            if (session.isEnded()) {
                return;
            }
            sessions.add(session);
            if (current != null) {
                current.create(session);
                requestNext();
            } else if (!reconnecting) {
                connect(context.pool().first());
            }
            if (progressRequests == null && !session.tracksProgress()) {
                progressRequests =
                        context.timer()
                                .scheduleWithFixedDelay(
                                        () -> runLocked(this::requestQuietProgress),
                                        PROGRESS_INTERVAL_SECONDS,
                                        PROGRESS_INTERVAL_SECONDS,
                                        TimeUnit.SECONDS);
            }
        });
    }

    /// Ends a watcher that the caller closes.
    void close(WatchSession session) {
        runLocked(() -> {
            if (cancel(session)) {
                session.onClosed();
                removeEnded(session);
            }
        });
    }

    /// Ends a watcher whose listener failed, or whose store went back.
    void fail(WatchSession session, StoreException failure) {
        runLocked(() -> {
            if (cancel(session)) {
                session.onFailed(failure);
                removeEnded(session);
            }
        });
    }

    void requestProgress() {
        runLocked(() -> {
            if (current != null) {
                current.requestProgress();
            }
        });
    }

    private void requestQuietProgress() {
        if (current != null) {
            current.requestQuietProgress();
        }
    }

    /// A member has reported a revision before one that the watcher has reached. A linearizable
    /// read tells whether it only lags, or the store has gone back and would use revisions again.
    void failIfStoreIsBefore(long revision, WatchSession session) {
        var unused =
                ResultFuture.detach(kv.rangeAsync(KeyRange.single(session.keys().start()), COUNT))
                        .whenComplete((read, failure) -> {
                            if (failure == null && read.revision() < revision) {
                                fail(session, StoreExceptions.wentBack());
                            } else if (failure instanceof StoreException known
                                    && !StoreExceptions.isFinal(known)) {
                                context.schedule(
                                        RECHECK_MILLIS,
                                        () ->
                                                runLocked(() -> {
                                                    if (!session.isEnded()) {
                                                        failIfStoreIsBefore(revision, session);
                                                    }
                                                }));
                            }
                        });
    }

    /// Ends the watchers that an earlier call has served, because the store has another history.
    void onOtherPast() {
        for (WatchSession session : List.copyOf(sessions)) {
            if (session.hasRevision()) {
                fail(session, StoreExceptions.wentBack());
            }
        }
    }

    /// The queue of a slow session has room again.
    void onRoom(WatchSession session) {
        runLocked(() -> {
            slow.remove(session);
            if (current != null) {
                current.resume(session);
            }
            requestNext();
        });
    }

    void close() {
        runLocked(() -> {
            closed = true;
            endAll(WatchSession::onClosed);
        });
    }

    boolean isCurrent(WatchCall call) {
        return current == call;
    }

    /// Resets the backoff, because the member of the current call serves watchers.
    void onWatcherCreated(WatchSession session) {
        backoff.reset();
        lock.drainAfterUnlock(session.queue());
    }

    /// @param isSlow whether the queue of the session exceeds its limit
    void drainListener(WatchSession session, boolean isSlow) {
        lock.drainAfterUnlock(session.queue());
        if (isSlow && !session.isEnded()) {
            slow.add(session);
        }
    }

    /// Removes a watcher that has ended. Its last calls are still made.
    void removeEnded(WatchSession session) {
        sessions.remove(session);
        slow.remove(session);
        lock.drainAfterUnlock(session.queue());
        if (sessions.isEmpty()) {
            stop();
        } else {
            requestNext();
        }
    }

    /// Opens a new call if the store refused a watcher because the token of the call has expired.
    /// Older etcds report that as a missing permission, so that gets one more attempt too.
    boolean reconnectsWithNewToken(
            WatchSession session, StoreException refusal, EndpointChannel member) {
        boolean suspect = refusal.is(ErrorReason.PERMISSION_DENIED) && session.mayLogInAgain();
        if (!(suspect ? context.expireToken() : context.renewsToken(refusal))) {
            return false;
        }
        closeCall();
        reconnect(refusal, member);
        return true;
    }

    /// A slow watcher pauses the stream only if it is alone, because it must not hold up others.
    void requestNext() {
        WatchCall call = current;
        if (call == null || (sessions.size() == 1 && !slow.isEmpty())) {
            return;
        }
        if (!slow.isEmpty()) {
            slow.forEach(call::suspend);
        }
        call.requestNext();
    }

    void onBroken(StoreException failure, EndpointChannel member) {
        current = null;
        if (!context.renewsToken(failure) && StoreExceptions.isFinal(failure)) {
            endAll(session -> session.onRefused(failure));
        } else {
            reconnect(failure, member);
        }
    }

    private void reconnect(StoreException failure, EndpointChannel member) {
        LOG.debug("the watch stream broke, reconnecting: {}", failure.getMessage());
        for (WatchSession session : sessions) {
            session.onBroken(failure);
            lock.drainAfterUnlock(session.queue());
        }
        reconnecting =
                context.schedule(backoff.nextMillis(), () -> runLocked(() -> connectAfter(member)));
    }

    /// @return false if the watcher has already ended
    private boolean cancel(WatchSession session) {
        if (session.isEnded()) {
            return false;
        }
        if (current != null) {
            current.cancel(session);
        }
        return true;
    }

    private void endAll(Consumer<WatchSession> end) {
        for (WatchSession session : sessions) {
            end.accept(session);
            lock.drainAfterUnlock(session.queue());
        }
        sessions.clear();
        slow.clear();
        stop();
    }

    private void stop() {
        closeCall();
        if (progressRequests != null) {
            progressRequests.cancel(false);
            progressRequests = null;
        }
        onEmpty.run();
    }

    private void closeCall() {
        WatchCall call = current;
        current = null;
        if (call != null) {
            call.close();
        }
    }

    private void connect(EndpointChannel member) {
        WatchCall call = new WatchCall(this, member);
        current = call;
        call.start();
        for (WatchSession session : List.copyOf(sessions)) {
            if (current == call) {
                call.create(session);
            }
        }
        requestNext();
    }

    private void connectAfter(EndpointChannel failed) {
        reconnecting = false;
        if (!closed && current == null && !sessions.isEmpty()) {
            connect(context.pool().after(failed));
        }
    }
}
