package io.leme.client.grpc.stream;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.EndpointChannel;
import io.leme.client.grpc.channel.OpenCalls;
import io.leme.client.grpc.channel.RequireLeaderHeader;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.grpc.convert.WatchConverter;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One gRPC call of a watch stream, to one member. Guarded by the lock of its [WatchStream], which
/// replaces it when it breaks and ignores what it receives after that.
///
/// It requests one response at a time, and none while its only watcher is slow: gRPC's flow control
/// holds the rest back at the server.
final class WatchCall extends ClientCall.Listener<WatchResponse> implements OpenCalls.Movable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchCall.class);

    private final WatchStream stream;
    private final EndpointChannel member;
    private final ClientCall<WatchRequest, WatchResponse> call;

    /// Watchers without a response to their create request, in the order of the requests, by the
    /// requested id.
    private final Map<Long, WatchSession> pendingCreates = new LinkedHashMap<>();

    /// Created watchers, by the id that the server assigned.
    private final Map<Long, WatchSession> created = new HashMap<>();

    /// Watchers that are cancelled at the server until their listener has caught up.
    private final Set<WatchSession> suspended = new HashSet<>();

    private boolean responseRequested;
    private boolean progressPending;
    private long progressRequests;
    private long progressAnswers;

    /// The number of the last progress request of a caller. Listeners get no later answers. They
    /// are counted, because an answer does not name its request.
    private long lastWantedProgress;

    WatchCall(WatchStream stream, EndpointChannel member) {
        this.stream = stream;
        this.member = member;
        this.call = member.watchChannel().newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
    }

    void start() {
        member.calls().add(this);
        call.start(this, stream.seen().addTo(RequireLeaderHeader.create()));
    }

    /// Uses a new id each time, so that late responses to an earlier one are ignored.
    void create(WatchSession session) {
        long id = stream.nextWatchId();
        pendingCreates.put(id, session);
        call.sendMessage(session.createRequest(id));
    }

    void suspend(WatchSession session) {
        if (created.remove(session.watchId(), session)) {
            cancel(session);
            suspended.add(session);
        }
    }

    void resume(WatchSession session) {
        if (suspended.remove(session)) {
            create(session);
        }
    }

    void cancel(WatchSession session) {
        suspended.remove(session);
        call.sendMessage(WatchConverter.cancel(session.watchId()));
    }

    void requestProgress() {
        lastWantedProgress = progressRequests + 1;
        sendProgressRequest();
    }

    /// Asks for progress that no listener gets, unless the stream is not being read.
    void requestQuietProgress() {
        if (responseRequested) {
            sendProgressRequest();
        }
    }

    /// Waits until the transport is ready. Requests that wait are merged, so that none pile up.
    private void sendProgressRequest() {
        progressPending = !call.isReady();
        if (!progressPending) {
            progressRequests++;
            call.sendMessage(WatchConverter.progress());
        }
    }

    void requestNext() {
        if (!responseRequested) {
            responseRequested = true;
            call.request(1);
        }
    }

    void close() {
        call.cancel("the call is no longer used", null);
    }

    @Override
    public void move() {
        stream.runLocked(() -> {
            if (stream.isCurrent(this)) {
                stream.onBroken(StoreExceptions.ofStreamEnd(OpenCalls.ABANDONED, member), member);
                close();
            }
        });
    }

    @Override
    public void onHeaders(Metadata headers) {
        stream.runLocked(() -> {
            if (stream.isCurrent(this) && stream.seen().onHeaders(headers)) {
                stream.onOtherPast();
            }
        });
    }

    @Override
    public void onReady() {
        stream.runLocked(() -> {
            if (stream.isCurrent(this) && progressPending) {
                sendProgressRequest();
            }
        });
    }

    @Override
    public void onMessage(WatchResponse message) {
        stream.runLocked(() -> {
            if (stream.isCurrent(this)) {
                responseRequested = false;
                stream.seen().onResponse(message.getHeader());
                handle(message);
                stream.requestNext();
            }
        });
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        member.calls().remove(this);
        stream.runLocked(() -> {
            if (stream.isCurrent(this)) {
                stream.onBroken(StoreExceptions.ofStreamEnd(status, member), member);
            }
        });
    }

    private void handle(WatchResponse response) {
        if (response.getCreated()) {
            handleCreated(response);
        } else if (response.getCanceled()) {
            handleCanceled(response);
        } else if (response.getWatchId() < 0) {
            handleProgress(response.getHeader().getRevision());
        } else {
            handleEvents(created.get(response.getWatchId()), response);
        }
    }

    /// Servers answer create requests in order. A refusal has no watcher id, and a proxy may assign
    /// ids of its own: both answer the oldest request.
    private void handleCreated(WatchResponse response) {
        WatchSession sameId = pendingCreates.remove(response.getWatchId());
        WatchSession session = sameId == null ? removeOldestPending() : sameId;
        if (session == null) {
            LOG.debug("{} created a watcher that was not requested", member);
        } else if (response.getCanceled()) {
            end(session, response);
        } else if (session.isEnded()) {
            call.sendMessage(WatchConverter.cancel(response.getWatchId()));
        } else {
            created.put(response.getWatchId(), session);
            session.onCreated(response.getWatchId(), response.getHeader());
            stream.onWatcherCreated(session);
        }
    }

    private @Nullable WatchSession removeOldestPending() {
        var oldest = pendingCreates.values().iterator();
        if (!oldest.hasNext()) {
            return null;
        }
        WatchSession session = oldest.next();
        oldest.remove();
        return session;
    }

    /// Cancels a watcher that the server ended by itself, because the server keeps its id until
    /// then.
    private void handleCanceled(WatchResponse response) {
        WatchSession session = created.remove(response.getWatchId());
        if (session != null && !session.isEnded()) {
            cancel(session);
            end(session, response);
        }
    }

    private void end(@Nullable WatchSession session, WatchResponse response) {
        if (session == null || session.isEnded()) {
            return;
        }
        if (session.skipTo(response.getCompactRevision())) {
            create(session);
            return;
        }
        if (response.getCompactRevision() > 0) {
            session.onCompacted(response.getCompactRevision());
        } else {
            StoreException refusal = StoreExceptions.ofCancelReason(response.getCancelReason());
            if (stream.reconnectsWithNewToken(session, refusal, member)) {
                return;
            }
            session.onRefused(refusal);
        }
        stream.removeEnded(session);
    }

    private void handleProgress(long revision) {
        boolean wanted = ++progressAnswers <= lastWantedProgress;
        for (WatchSession session : List.copyOf(created.values())) {
            stream.drainListener(session, session.onProgress(revision, wanted));
        }
    }

    private void handleEvents(@Nullable WatchSession session, WatchResponse response) {
        if (session == null || session.isEnded()) {
            return;
        }
        boolean isProgress = response.getEventsCount() == 0 && !response.getFragment();
        boolean slow =
                isProgress
                        ? session.onProgress(response.getHeader().getRevision(), true)
                        : session.onEvents(response);
        stream.drainListener(session, slow);
    }
}
