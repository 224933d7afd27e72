package io.leme.store.service;

import io.leme.store.base.Bytes;
import io.leme.store.base.Ticker;
import io.leme.store.base.Usage;
import io.leme.store.command.Command;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.Transaction;
import io.leme.store.command.WrappedCommand;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.Proposer;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.fairness.Requester;
import io.leme.store.lease.LeaseClock;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/// Grants, revokes, renews and lists leases.
///
/// Grants and revocations go through the log. Renewals and remaining times exist only on the clock
/// of the leader: a follower asks it over the peer port, and the leader confirms its leadership
/// before it replies.
public final class LeaseOperations {
    private static final byte TIME_TO_LIVE = 17;
    private static final long LONGEST_TTL_SECONDS = 9_000_000_000L;

    private final Proposer proposer;
    private final ReadIndex readIndex;
    private final LeaderView leadership;
    private final LeaderClient leader;
    private final LeaseRenewalBatcher renewals;
    private final LeaseClock clock;
    private final ReadViewSource views;
    private final Settings settings;
    private final LeaseLimit limit;

    /// Key spaces together leave a fifth of the leases to other clients.
    private final LeaseLimit spaceLimit;

    private final AtomicInteger pendingGrants = new AtomicInteger();
    private final LongAdder refusedGrants = new LongAdder();

    private volatile Renewer renewer;

    /// Renews a lease whose caller may do so, and returns its TTL in seconds.
    public interface Renewer {
        CompletableFuture<Long> renew(long id);
    }

    /// @param shortestTtlSeconds replaces shorter TTLs
    /// @param maxLeases further leases come from the reserve of [LeaseLimit]
    /// @param deadline of a call to the leader
    /// @param renewalChecks checks the permissions of renewals, which must not wait behind `reads`
    public record Settings(
            long shortestTtlSeconds,
            long maxLeases,
            Requester.Source requesters,
            Duration deadline,
            RandomGenerator random,
            BoundedExecutor reads,
            BoundedExecutor renewalChecks) {
        /// etcd's shortest TTL: one and a half election timeouts, in whole seconds, rounded up.
        public static long shortestTtlSeconds(Duration electionTimeout) {
            long millis = electionTimeout.toMillis() * 3 / 2;
            return (millis + 999) / 1000;
        }
    }

    /// @param remainingSeconds -1 for a lease that does not exist
    public record LeaseState(long grantedSeconds, long remainingSeconds, List<Bytes> keys) {
        public LeaseState {
            keys = List.copyOf(keys);
        }
    }

    public LeaseOperations(
            Proposer proposer,
            ReadIndex readIndex,
            LeaderView leadership,
            PeerCalls peers,
            LeaseClock clock,
            ReadViewSource views,
            Settings settings,
            Ticker ticker) {
        this.proposer = proposer;
        this.readIndex = readIndex;
        this.leadership = leadership;
        this.clock = clock;
        this.views = views;
        this.settings = settings;
        limit = new LeaseLimit(settings.maxLeases, settings.requesters);
        spaceLimit = new LeaseLimit(settings.maxLeases * 3 / 4, settings.requesters);
        leader = new LeaderClient(leadership, peers, settings.deadline);
        renewals = new LeaseRenewalBatcher(leader, readIndex, clock, ticker);
        renewer = renewals::renew;
        peers.serve(
                TIME_TO_LIVE,
                payload -> timeToLiveHere(id(payload)).thenApply(LeaseOperations::bytes));
    }

    /// Lets a standby pass renewals on to its source. Has to be called before the first one.
    public void wrapRenewals(UnaryOperator<Renewer> wrapper) {
        renewer = wrapper.apply(renewals::renew);
    }

    /// The number of renewals by this member as the leader.
    public long renewals() {
        return renewals.renewed();
    }

    /// The number of leases, their limit, and the grants that were refused because of it.
    public Usage usage() {
        return new Usage(clock.size(), settings.maxLeases, refusedGrants.sum());
    }

    /// Grants a lease. With an `id` of 0 the server chooses one. The limit is checked here and not
    /// when the grant is applied, because members may have different limits.
    public CompletableFuture<Result> grant(long id, long ttlSeconds) {
        return grant(id, ttlSeconds, grant -> grant);
    }

    /// Grants a lease together with the key that records it in the space of the current call.
    ///
    /// @param txn as in [WrappedCommand.WithLease]
    public CompletableFuture<Result> grant(long id, long ttlSeconds, Transaction txn) {
        return id == 0 || !isForSpace()
                ? StoreError.INVALID_SPACE.failedFuture()
                : grant(id, ttlSeconds, grant -> new WrappedCommand.WithLease(grant, txn));
    }

    private boolean isForSpace() {
        return settings.requesters.current("").space() != null;
    }

    private CompletableFuture<Result> grant(
            long id, long ttlSeconds, Function<GrantLease, Command> command) {
        if (ttlSeconds > LONGEST_TTL_SECONDS) {
            return StoreError.LEASE_TTL_TOO_LARGE.failedFuture();
        }

        LeaseLimit own = isForSpace() ? spaceLimit : limit;
        if (!own.tryAdmit((long) pendingGrants.getAndIncrement() + clock.size())) {
            pendingGrants.decrementAndGet();
            refusedGrants.increment();
            return StoreError.TOO_MANY_LEASES.failedFuture();
        }

        long chosen = id;
        while (chosen == 0) {
            chosen = settings.random.nextLong() & Long.MAX_VALUE;
        }
        long ttl = Math.max(ttlSeconds, settings.shortestTtlSeconds);
        return proposer.propose(command.apply(new GrantLease(chosen, ttl)))
                .whenComplete((_, _) -> pendingGrants.decrementAndGet());
    }

    public CompletableFuture<Result> revoke(long id) {
        return proposer.propose(new RevokeLease(id));
    }

    /// Renews a lease. Returns its TTL in seconds, or 0 when it does not exist. Allowed for root,
    /// and for users who may write all keys of the lease, as in etcd.
    ///
    /// @throws StoreErrorException when the caller is not authenticated
    public CompletableFuture<Long> keepAlive(long id, Caller caller) {
        caller.requireUser();
        if (caller.isRoot()) {
            return renewer.renew(id);
        }
        return settings.renewalChecks
                .submit(() -> renewable(id, caller))
                .thenCompose(renewer::renew);
    }

    private long renewable(long id, Caller caller) {
        try (ReadView view = views.open()) {
            caller.requireWriteOfLease(view, id);
            return id;
        }
    }

    public CompletableFuture<LeaseState> timeToLive(long id, boolean withKeys, Caller caller) {
        CompletableFuture<LeaseState> state =
                leadership.isLeader()
                        ? timeToLiveHere(id)
                        : leader.ask(TIME_TO_LIVE, PeerCalls.payload(id))
                                .thenApply(LeaseOperations::state);
        if (!withKeys) {
            return state;
        }
        return state.thenCompose(known ->
                readIndex
                        .await()
                        .thenCompose(passed ->
                                settings.reads.submit(() -> withKeys(id, known, caller))));
    }

    /// Lists the leases that this member knows of, the next to expire first. The caller has to be
    /// allowed to read all of their keys.
    public CompletableFuture<List<Long>> ids(Caller caller) {
        return settings.reads.submit(() -> {
            List<Long> ids = clock.ids();
            try (ReadView view = views.open()) {
                caller.requireReadOfLeases(view, ids);
            }
            return ids;
        });
    }

    private CompletableFuture<LeaseState> timeToLiveHere(long id) {
        CompletableFuture<Void> applied = readIndex.await();
        return readIndex
                .confirmLeadership()
                .thenCompose(confirmed -> applied)
                .thenApply(current -> stateOnClock(id));
    }

    private LeaseState stateOnClock(long id) {
        return clock.timeToLive(id)
                .map(ttl -> new LeaseState(ttl.grantedSeconds(), ttl.remainingSeconds(), List.of()))
                .orElse(new LeaseState(0, -1, List.of()));
    }

    private LeaseState withKeys(long id, LeaseState state, Caller caller) {
        try (ReadView view = views.open()) {
            caller.requireReadOfLeases(view, List.of(id));
            return new LeaseState(state.grantedSeconds, state.remainingSeconds, view.leaseKeys(id));
        }
    }

    private static long id(byte[] payload) {
        return ByteBuffer.wrap(payload).getLong();
    }

    private static byte[] bytes(LeaseState state) {
        return PeerCalls.payload(state.grantedSeconds, state.remainingSeconds);
    }

    private static LeaseState state(byte[] payload) {
        ByteBuffer buffer = ByteBuffer.wrap(payload);
        return new LeaseState(buffer.getLong(), buffer.getLong(), List.of());
    }
}
