package io.leme.client.grpc.stream;

import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.Backoff;
import io.leme.client.grpc.channel.ClientContext;
import io.leme.client.grpc.channel.EndpointChannel;
import io.leme.client.grpc.channel.StoreExceptions;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watchers that share one stream, which reconnects when it breaks.
///
/// While there is a watcher there is a [WatchCall], or a backoff before the next one. Each call
/// begins by creating all watchers again, each at the revision where it resumes.
///
/// One lock guards the state of the stream, its sessions and its call. Callers, network threads,
/// the timer and listener queues enter through [#runLocked]; listeners are called after the
/// release.
final class WatchStream {
    private static final Logger LOG = LoggerFactory.getLogger(WatchStream.class);

    private final ClientContext context;
    private final Runnable onEmpty;
    private final Backoff backoff;
    private final StreamLock lock = new StreamLock();
    private final Map<Long, WatchSession> sessions = new LinkedHashMap<>();

    /// Sessions whose queue exceeds its limit. While there is one, no response is requested.
    private final Set<WatchSession> slow = new HashSet<>();

    private @Nullable WatchCall current;
    private boolean reconnecting;
    private boolean closed;

    /// @param onEmpty runs when the last watcher has ended
    WatchStream(ClientContext context, Runnable onEmpty) {
        this.context = context;
        this.onEmpty = onEmpty;
        this.backoff = context.newBackoff();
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
            sessions.put(session.id(), session);
            if (current != null) {
                current.create(session);
            } else if (!reconnecting) {
                connect(context.pool().first());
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

    /// Ends a watcher whose listener failed.
    void fail(WatchSession session, StoreException failure) {
        runLocked(() -> {
            if (cancel(session)) {
                session.onListenerFailed(failure);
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

    /// The queue of a slow session has room again.
    void onRoom(WatchSession session) {
        runLocked(() -> {
            slow.remove(session);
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
        sessions.remove(session.id());
        slow.remove(session);
        lock.drainAfterUnlock(session.queue());
        if (sessions.isEmpty()) {
            closeCall();
            onEmpty.run();
        } else {
            requestNext();
        }
    }

    /// Opens a new call if the store refused a watcher because the token of the call has expired.
    boolean reconnectsWithNewToken(StoreException refusal, EndpointChannel member) {
        if (!context.renewsToken(refusal)) {
            return false;
        }
        closeCall();
        onBroken(refusal, member);
        return true;
    }

    void requestNext() {
        if (current != null && slow.isEmpty()) {
            current.requestNext();
        }
    }

    void onBroken(StoreException failure, EndpointChannel member) {
        current = null;
        if (StoreExceptions.isFinal(failure) && !context.renewsToken(failure)) {
            endAll(session -> session.onRefused(failure));
            return;
        }
        LOG.debug("the watch stream broke, reconnecting: {}", failure.getMessage());
        for (WatchSession session : sessions.values()) {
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
        for (WatchSession session : sessions.values()) {
            end.accept(session);
            lock.drainAfterUnlock(session.queue());
        }
        sessions.clear();
        slow.clear();
        closeCall();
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
        for (WatchSession session : List.copyOf(sessions.values())) {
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
