package io.leme.client.grpc.stream;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.Backoff;
import io.leme.client.grpc.channel.ClientContext;
import io.leme.client.grpc.channel.EndpointChannel;
import io.leme.client.grpc.channel.OpenCalls;
import io.leme.client.grpc.channel.RequireLeaderHeader;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.lease.LeaseKeepAlive;
import io.leme.client.lease.LeaseListener;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps leases alive over one shared stream, and reconnects it when it breaks.
///
/// While there is such a lease there is a [KeepAliveCall], or a backoff before the next one, and a
/// timer task checks every 250 ms which leases have to be renewed and which are lost. One lock
/// guards all state.
///
/// A member forwards renewals to the leader on a path of its own, which can hang while reads pass.
/// So if the call is silent for a second, one renewal is also sent to another member, on a trial
/// call. The stream moves there if that member answers first.
public final class KeepAliveStream implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeepAliveStream.class);
    private static final long CHECK_INTERVAL_MILLIS = 250;
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClientContext context;
    private final Duration firstRenewalTimeout;
    private final Backoff backoff;
    private final StreamLock lock = new StreamLock();
    private final Map<Long, KeepAliveState> leases = new HashMap<>();
    private @Nullable KeepAliveCall current;
    private @Nullable KeepAliveCall trial;
    private @Nullable Future<?> checks;
    private boolean reconnecting;
    private boolean closed;

    /// @param firstRenewalTimeout bounds the first renewal of a lease, because its time to live is
    ///   unknown until then
    public KeepAliveStream(ClientContext context, Duration firstRenewalTimeout) {
        this.context = context;
        this.firstRenewalTimeout = firstRenewalTimeout;
        this.backoff = context.newBackoff();
    }

    /// Renews a lease until the returned handle is closed or the lease is lost.
    public LeaseKeepAlive keepAlive(long id, LeaseListener listener) {
        KeepAliveSubscription subscription =
                new KeepAliveSubscription(
                        id, this, listener, context.executorFor(listener)::execute);
        lock.runLocked(() -> add(subscription));
        return subscription;
    }

    private void add(KeepAliveSubscription subscription) {
        if (closed) {
            throw StoreExceptions.closed();
        }
        long lostNanos =
                context.now() + firstRenewalTimeout.plusMillis(CHECK_INTERVAL_MILLIS).toNanos();
        KeepAliveState lease =
                leases.computeIfAbsent(subscription.id(), id -> new KeepAliveState(id, lostNanos));
        lease.add(subscription);
        if (current == null && !reconnecting) {
            connect(context.pool().first());
        } else {
            sendIfDue(lease);
        }
        if (checks == null) {
            checks =
                    context.timer()
                            .scheduleWithFixedDelay(
                                    () -> lock.runLocked(this::checkLeases),
                                    CHECK_INTERVAL_MILLIS,
                                    CHECK_INTERVAL_MILLIS,
                                    TimeUnit.MILLISECONDS);
        }
    }

    void remove(KeepAliveSubscription subscription) {
        lock.runLocked(() -> {
            KeepAliveState lease = leases.get(subscription.id());
            if (lease != null && lease.remove(subscription)) {
                leases.remove(subscription.id());
                stopIfEmpty();
            }
        });
    }

    @Override
    public void close() {
        lock.runLocked(() -> {
            closed = true;
            loseAll(StoreExceptions.closed());
        });
    }

    void onResponse(KeepAliveCall call, LeaseKeepAliveResponse response) {
        lock.runLocked(() -> {
            call.onAnswered(context.now());
            if (trial == call) {
                cancelCalls();
                leases.values().forEach(KeepAliveState::onBroken);
                connect(call.member);
            } else if (current == call) {
                cancelTrial();
            }
            KeepAliveState lease = leases.get(response.getID());
            if (current == call && lease != null) {
                backoff.reset();
                onRenewed(lease, response.getTTL());
            }
        });
    }

    void onClosed(KeepAliveCall call, StoreException failure, EndpointChannel member) {
        lock.runLocked(() -> {
            if (current == call) {
                cancelCalls();
                reconnect(failure, member);
            }
        });
    }

    /// @param ttlSeconds 0 if the store does not know the lease
    private void onRenewed(KeepAliveState lease, long ttlSeconds) {
        if (ttlSeconds > 0) {
            lease.onRenewed(ttlSeconds, context.now());
            drainListeners(lease);
        } else {
            lose(lease, StoreExceptions.leaseNotFound());
        }
    }

    private void checkLeases() {
        long now = context.now();
        for (KeepAliveState lease : List.copyOf(leases.values())) {
            // At the next check the store may already have ended the lease.
            if (lease.isLost(now + TimeUnit.MILLISECONDS.toNanos(CHECK_INTERVAL_MILLIS))) {
                lose(lease, lease.notRenewed());
            } else {
                sendIfDue(lease);
            }
        }
        tryAnotherMemberIfSilent(now);
    }

    /// Gives each of the other members a second, in turn.
    private void tryAnotherMemberIfSilent(long now) {
        KeepAliveCall call = current;
        if (call == null || !call.isSilent(now) || (trial != null && !trial.isSilent(now))) {
            return;
        }
        EndpointChannel other = context.pool().following((trial == null ? call : trial).member);
        cancelTrial();
        if (other != call.member) {
            KeepAliveCall next = new KeepAliveCall(this, other);
            trial = next;
            next.start();
            next.send(leases.keySet().iterator().next(), now);
        }
    }

    private void sendIfDue(KeepAliveState lease) {
        long now = context.now();
        if (current != null && lease.isDue(now)) {
            lease.onSent(now);
            current.send(lease.id(), now);
        }
    }

    private void loseAll(StoreException cause) {
        List.copyOf(leases.values()).forEach(lease -> lose(lease, cause));
    }

    private void lose(KeepAliveState lease, StoreException cause) {
        leases.remove(lease.id());
        lease.onLost(cause);
        drainListeners(lease);
        stopIfEmpty();
    }

    private void drainListeners(KeepAliveState lease) {
        lease.subscriptions().forEach(subscription -> lock.drainAfterUnlock(subscription.queue()));
    }

    private void reconnect(StoreException failure, EndpointChannel member) {
        if (!context.renewsToken(failure) && StoreExceptions.isFinal(failure)) {
            loseAll(failure);
            return;
        }
        LOG.debug("the lease keep-alive stream broke, reconnecting: {}", failure.getMessage());
        leases.values().forEach(KeepAliveState::onBroken);
        reconnecting =
                context.schedule(
                        backoff.nextMillis(), () -> lock.runLocked(() -> connectAfter(member)));
    }

    private void connectAfter(EndpointChannel failed) {
        reconnecting = false;
        if (!leases.isEmpty() && current == null) {
            connect(context.pool().after(failed));
        }
    }

    private void connect(EndpointChannel member) {
        KeepAliveCall call = new KeepAliveCall(this, member);
        current = call;
        call.start();
        leases.values().forEach(this::sendIfDue);
    }

    private void stopIfEmpty() {
        if (!leases.isEmpty()) {
            return;
        }
        cancelCalls();
        if (checks != null) {
            checks.cancel(false);
            checks = null;
        }
    }

    private void cancelCalls() {
        cancelTrial();
        KeepAliveCall call = current;
        current = null;
        if (call != null) {
            call.cancel();
        }
    }

    private void cancelTrial() {
        KeepAliveCall call = trial;
        trial = null;
        if (call != null) {
            call.cancel();
        }
    }

    /// One gRPC call of the keep-alive stream, to one member. The stream replaces it when it
    /// breaks, and ignores what it receives after that.
    static final class KeepAliveCall extends ClientCall.Listener<LeaseKeepAliveResponse>
            implements OpenCalls.Movable {
        private final KeepAliveStream stream;
        private final EndpointChannel member;
        private final ClientCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> call;
        private long unanswered;
        private long silentSinceNanos;

        KeepAliveCall(KeepAliveStream stream, EndpointChannel member) {
            this.stream = stream;
            this.member = member;
            this.call =
                    member.channel()
                            .newCall(LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT);
        }

        void start() {
            member.calls().add(this);
            call.start(this, RequireLeaderHeader.create());
            call.request(1);
        }

        void send(long lease, long now) {
            if (unanswered++ == 0) {
                silentSinceNanos = now;
            }
            call.sendMessage(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        }

        void onAnswered(long now) {
            unanswered--;
            silentSinceNanos = now;
        }

        boolean isSilent(long now) {
            return unanswered > 0 && now - silentSinceNanos >= SILENCE_NANOS;
        }

        void cancel() {
            call.cancel("the call is no longer used", null);
        }

        @Override
        public void move() {
            stream.onClosed(this, StoreExceptions.ofStreamEnd(OpenCalls.ABANDONED, member), member);
        }

        @Override
        public void onMessage(LeaseKeepAliveResponse response) {
            stream.onResponse(this, response);
            call.request(1);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            member.calls().remove(this);
            stream.onClosed(this, StoreExceptions.ofStreamEnd(status, member), member);
        }
    }
}
