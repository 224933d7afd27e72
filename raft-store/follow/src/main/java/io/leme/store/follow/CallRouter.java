package io.leme.store.follow;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.leme.store.base.StoreBudget;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.MemberAlarm;
import io.leme.store.config.FollowSettings;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.ResponseHeader;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Passes calls on to the source as long as the cluster is a standby. A read or a renewal first
/// reads the cluster's state linearizably, because a fenced source still answers those.
///
/// Its blocking methods run on virtual threads ([#submit]). They return nothing if the cluster was
/// promoted, so that this member has to serve the call, and throw [StoreErrorException] or the
/// source's [StatusRuntimeException].
final class CallRouter implements AutoCloseable {
    /// About what a waiting call takes besides its request.
    private static final int CALL_BYTES = 8 << 10;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_RETRY_PAUSE = Duration.ofSeconds(1);

    /// Short, because a fenced etcd never answers the renewal of an expired lease.
    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(1);

    final CallerRights rights;

    private final Replica replica;
    private final SourceMonitor monitor;
    private final ExecutorService threads;
    private final Semaphore memory = new Semaphore((int) StoreBudget.ofHeap().requestBytes());
    private final SharedBarrier revision;

    CallRouter(Replica replica, SourceMonitor monitor) {
        this.replica = replica;
        this.monitor = monitor;
        this.threads = replica.newVirtualThreads();
        this.revision =
                new SharedBarrier(() -> read(SourceMember::header, header -> header), threads);
        this.rights = new CallerRights(replica, this, threads);
    }

    <T> CompletableFuture<T> submit(int requestBytes, Supplier<T> call) {
        int bytes = CALL_BYTES + requestBytes;
        if (!memory.tryAcquire(bytes)) {
            return StoreError.TOO_MANY_REQUESTS.failedFuture();
        }
        return CompletableFuture.supplyAsync(call, threads)
                .whenComplete((_, _) -> memory.release(bytes));
    }

    /// Completes when this member has all that the source had at the call.
    CompletableFuture<Void> awaitSource() {
        return revision.await();
    }

    /// Waits until the permissions and the leases' keys here are as recent as those of the source.
    void awaitUsers() {
        rights.awaitCopy();
    }

    /// Does not wait during a promotion, because the lease would expire if that is aborted.
    Optional<Long> renew(long lease) {
        if (replica.settings.mode() != FollowSettings.Mode.FORWARDING
                && replica.current().isFollower()) {
            throw new StoreErrorException(StoreError.FOLLOWER);
        }
        var request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        return repeat((source, _) -> {
            rights.requireSameWriter(source);
            return source.call(LeaseGrpc.getLeaseKeepAliveMethod(), request, RENEWAL_TIMEOUT)
                    .getTTL();
        });
    }

    /// Returns when this member has the revision of the response.
    <A> Optional<A> read(Function<SourceMember, A> call, Function<A, ResponseHeader> header) {
        return repeat((source, before) -> {
            A response = call.apply(source);
            awaitApplied(before, header.apply(response), StoreError.SOURCE_UNAVAILABLE);
            return response;
        });
    }

    /// For a call that may be sent several times.
    <A> Optional<A> repeat(BiFunction<SourceMember, Replica.Applied, A> call) {
        long startNanos = replica.nanos();
        for (SourceMember source = route(false, startNanos);
                source != null;
                source = route(false, startNanos)) {
            Replica.Applied before = replica.applied();
            try {
                return Optional.of(call.apply(source, before));
            } catch (StatusRuntimeException failure) {

                if (failure.getStatus().getCode() == Status.Code.UNAVAILABLE) {
                    monitor.failed(source);
                }
                backOff(startNanos, before.state());
            }
        }
        return Optional.empty();
    }

    /// Pauses for as long as the call has taken so far, which doubles the pauses. A promotion or an
    /// abort ends the pause.
    private void backOff(long startNanos, FollowState before) {
        long nanos =
                Math.clamp(
                        replica.nanos() - startNanos,
                        RETRY_PAUSE.toNanos(),
                        LONGEST_RETRY_PAUSE.toNanos());
        replica.changes.until(() -> !replica.state().equals(before), Duration.ofNanos(nanos));
    }

    /// Sends a write again only if the source has certainly not applied it.
    ///
    /// @param authorize throws unless the caller may make the write
    <Q, A> Optional<A> write(
            MethodDescriptor<Q, A> method,
            Q request,
            Runnable authorize,
            Function<A, ResponseHeader> header) {
        long startNanos = replica.nanos();
        for (SourceMember source = route(true, startNanos);
                source != null;
                source = route(true, startNanos)) {
            authorize.run();
            rights.requireSameWriter(source);
            Replica.Applied before = replica.applied();
            try {
                A response = source.call(method, request, Replica.TIMEOUT);
                awaitApplied(before, header.apply(response), StoreError.TIMEOUT);
                return Optional.of(response);
            } catch (StatusRuntimeException failure) {
                requireRepeatable(source, failure);
                backOff(startNanos, before.state());
            }
        }
        return Optional.empty();
    }

    /// A fence may be that of this cluster, which takes over or is about to remove it.
    private void requireRepeatable(SourceMember source, StatusRuntimeException failure) {
        if (failure.getCause() instanceof ConnectException
                || SourceMember.needsLogin(failure)
                || SourceMember.is(failure, StoreError.AUTH_FAILED)) {
            monitor.failed(source);
        } else if (!SourceMember.isResponse(failure)) {
            monitor.failed(source);
            throw new StoreErrorException(StoreError.TIMEOUT_CONNECTION_LOST);
        } else if (!SourceMember.is(failure, StoreError.CORRUPT, StoreError.FOLLOWER)
                || replica.current().fence().isInitial()) {
            throw failure;
        }
    }

    /// The member to call; null after a promotion. A write waits while one is under way.
    private @Nullable SourceMember route(boolean writes, long startNanos) {
        boolean fenceGuards = writes && replica.settings.mode() == FollowSettings.Mode.FORWARDING;
        for (FollowState state = fenceGuards ? replica.state() : replica.current();
                state.isFollower();
                state = replica.state()) {
            boolean held = writes && state.phase() == Phase.PROMOTING;
            if (writes && !held) {
                requireWritable();
            }
            if (replica.outdatedUsers.areOutdated()) {
                throw new StoreErrorException(StoreError.USERS_OUTDATED);
            }
            Duration left = Replica.TIMEOUT.minus(replica.since(startNanos));
            if (left.isNegative() || !state.isCurrentCopy()) {
                throw new StoreErrorException(StoreError.SOURCE_UNAVAILABLE);
            }
            SourceMember source = monitor.member();
            if (source != null && !held) {
                return source;
            }
            FollowState seen = state;
            replica.changes.until(
                    () -> !replica.state().equals(seen) || (!held && monitor.member() != null),
                    left);
        }
        return null;
    }

    /// With an alarm the standby copies nothing, so a write would never be answered.
    private void requireWritable() {
        if (replica.settings.mode() != FollowSettings.Mode.FORWARDING) {
            throw new StoreErrorException(StoreError.FOLLOWER);
        }
        List<MemberAlarm> alarms = replica.parts.state().alarms();
        if (!alarms.isEmpty()) {
            throw new StoreErrorException(
                    alarms.getFirst().kind() == MemberAlarm.Kind.NO_SPACE
                            ? StoreError.NO_SPACE
                            : StoreError.CORRUPT);
        }
    }

    private void awaitApplied(Replica.Applied before, ResponseHeader header, StoreError otherwise) {
        if (!continues(before, header)
                || !replica.awaitRevision(before.state(), header.getRevision(), Replica.TIMEOUT)) {
            throw new StoreErrorException(otherwise);
        }
    }

    /// False for the response of a source that was restored, which the leader may not know yet.
    static boolean continues(Replica.Applied before, ResponseHeader header) {
        return header.getClusterId() == before.state().source().clusterId()
                && header.getRevision() >= before.revision();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
