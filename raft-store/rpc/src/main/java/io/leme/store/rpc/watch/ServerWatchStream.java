package io.leme.store.rpc.watch;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.leme.store.auth.AuthState;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.rpc.call.OpenStreams;
import io.leme.store.rpc.call.RequireLeaderInterceptor;
import io.leme.store.rpc.call.Staleness;
import io.leme.store.rpc.call.Statuses;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.store.rpc.limit.ConnectionShare;
import io.leme.store.rpc.telemetry.CallMetrics;
import io.leme.store.rpc.watch.WatchService.ProgressTimer;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.watch.EventBatch;
import io.leme.store.watch.EventSelection;
import io.leme.store.watch.HubWatchStream;
import io.leme.store.watch.WatchHub;
import io.leme.store.watch.WatchMessage;
import io.leme.store.watch.WatchSink;
import io.leme.store.watch.WatcherSpec;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchCreateRequest.FilterType;
import io.leme.wire.rpc.WatchRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One client's watch stream. A client that half-closes the stream goes on watching, as in etcd.
///
/// Threads: requests and readiness arrive on the event loop. The hub's thread sends and closes, so
/// that nothing is sent after the end.
final class ServerWatchStream extends ServerCall.Listener<WatchRequest>
        implements WatchSink, OpenStreams.Stream {
    /// The number of requests that gRPC may deliver before the hub has handled the first.
    private static final int REQUESTS_AHEAD = 32;

    private static final Bytes LOWEST_KEY = KeyInterval.OPEN_END;

    /// Clients then watch again, from the revision that they have reached.
    private static final Status BROKEN =
            Status.UNAVAILABLE.withDescription("etcdserver: watch ended");

    private final ServerCall<?, ?> call;
    private final Optional<RelayedSpace> relayed;
    private final WatchWriter writer;
    private final HubWatchStream stream;
    private final CallerAuthenticator callers;
    private final WatchTraffic traffic;
    private final Supplier<Staleness> staleness;
    private final Future<?> progressTimer;
    private final boolean requiresLeader;
    private volatile boolean ended;

    /// The user of the watchers, under the rights with which it was last checked.
    private volatile @Nullable Caller admitted;

    ServerWatchStream(
            ServerCall<?, ?> call,
            Optional<RelayedSpace> relayed,
            WatchWriter writer,
            WatchHub hub,
            CallerAuthenticator callers,
            ProgressTimer timer,
            WatchTraffic traffic,
            Supplier<Staleness> staleness) {
        this.staleness = staleness;
        this.call = call;
        this.relayed = relayed;
        this.writer = writer;
        this.callers = callers;
        this.traffic = traffic;
        this.stream = hub.open(this);
        this.progressTimer = timer.start(this::tick, relayed.isPresent());
        this.requiresLeader = RequireLeaderInterceptor.appliesToCurrentCall();
        writer.start(
                relayed.map(RelayedSpace::confirmation).orElseGet(Metadata::new),
                stream::ready,
                () -> end(BROKEN));
        call.request(REQUESTS_AHEAD);
    }

    @Override
    public void onMessage(WatchRequest request) {
        Staleness now = staleness.get();
        if (endsAt(now)) {
            return;
        }
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST -> stream.cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> {
                if (now == Staleness.CURRENT) {
                    stream.requestProgress();
                } else {
                    stream.ignore();
                }
            }
            case REQUESTUNION_NOT_SET -> stream.ignore();
        }
    }

    /// Clients take a progress notification as proof that they have missed nothing.
    private void tick() {
        if (staleness.get() == Staleness.CURRENT) {
            stream.tick();
        }
    }

    @Override
    public void endIfStale() {
        endsAt(staleness.get());
    }

    /// A standby without its source is like a member without a leader. Clients know that error by
    /// its text.
    private boolean endsAt(Staleness now) {
        boolean outdated = now == Staleness.USERS_OUTDATED;
        boolean ends = outdated || (now == Staleness.BEHIND && requiresLeader);
        if (ends) {
            end(Statuses.of(outdated ? StoreError.USERS_OUTDATED : StoreError.NO_LEADER));
        }
        return ends;
    }

    /// In etcd a watcher goes on when its user loses a permission. Here the stream ends, so that
    /// its client creates the watchers again, and each is checked.
    @Override
    public void endIfRevoked() {
        Caller caller = admitted;
        if (caller != null && !caller.rights().isSameVersion(callers.nobody().rights())) {
            admit(caller);
        }
    }

    /// Returns the caller under the present rights.
    private synchronized Caller admit(Caller caller) {
        AuthState now = callers.nobody().rights();
        Caller before = admitted;
        if (before != null
                && !now.isSameVersion(before.rights())
                && !now.keepsAccess(before.identity().user(), before.rights())) {
            end(BROKEN);
        }
        Caller checked = caller.under(now);
        admitted = checked;
        return checked;
    }

    /// The refusal has the format in which Go prints a gRPC error.
    private void create(WatchCreateRequest wire) {
        try {
            WatcherSpec request =
                    relayed.isPresent()
                            ? relayed.get().confine(watchRequest(wire), wire)
                            : watchRequest(wire);
            admit(CallerCredentials.caller(callers)).requireRead(request.selection().range());
            stream.create(request);
        } catch (StoreErrorException refused) {
            Status status = Statuses.of(refused.error());
            stream.refuse(
                    "rpc error: code = %s desc = %s"
                            .formatted(
                                    CallMetrics.name(status.getCode()), status.getDescription()));
        }
    }

    @Override
    public void onReady() {
        writer.onReady();
    }

    @Override
    public void onCancel() {
        ended = true;
        progressTimer.cancel(false);
        stream.close(() -> {});
    }

    @Override
    public boolean isReady() {
        return writer.isReady();
    }

    @Override
    public boolean hasRoomFor(EventBatch events) {
        return writer.hasRoomFor(events);
    }

    @Override
    public void send(WatchMessage message) {
        if (!ended) {
            traffic.count(message);
            writer.send(message);
        }
    }

    @Override
    public void flush() {
        writer.flush();
    }

    @Override
    public long maxBatchBytes() {
        return relayed.map(RelayedSpace::maxResponseBytes).orElse(Long.MAX_VALUE);
    }

    @Override
    public Object connection() {
        if (relayed.isPresent()) {
            // All tenants of a gateway share its connection.
            return relayed.get().space();
        }
        // Addresses do not tell connections apart that come through a Unix socket or as JSON.
        return Objects.<Object>requireNonNullElse(ConnectionShare.find(call), call);
    }

    @Override
    public void requestMore() {
        call.request(1);
    }

    @Override
    public boolean isOpen() {
        return !ended;
    }

    @Override
    public boolean requiresLeader() {
        return requiresLeader;
    }

    @Override
    public void end(Status status) {
        progressTimer.cancel(false);
        stream.close(() -> {
            if (!ended) {
                ended = true;
                writer.end(status);
            }
        });
    }

    /// An empty key means the lowest key.
    private static WatcherSpec watchRequest(WatchCreateRequest request) {
        Bytes key =
                request.getKey().isEmpty() ? LOWEST_KEY : RequestConverter.bytes(request.getKey());
        EventSelection selection =
                new EventSelection(
                        new KeyInterval(key, RequestConverter.bytes(request.getRangeEnd())),
                        request.getFiltersList().contains(FilterType.NOPUT),
                        request.getFiltersList().contains(FilterType.NODELETE),
                        request.getPrevKv());
        return new WatcherSpec(
                request.getWatchId(),
                selection,
                request.getStartRevision(),
                request.getProgressNotify(),
                request.getFragment());
    }
}
