package io.leme.store.lease;

import io.leme.store.base.Ticker;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Expires leases while this member leads (etcd: lessor).
///
/// It is notified of all grants and revocations on every member, so that it is ready when the
/// member is elected. Deadlines are only meaningful on the leader. A lease never expires early: all
/// deadlines are extended when a leader is elected, and a lease whose expiry was proposed exists
/// until that is applied.
///
/// Threads: any, with one lock. [#expireDue] is called every 5 ms while leases are due, and
/// proposes at most 64 expiries. So when very many leases expire together, about ten thousand of
/// them are removed each second, and the writes of clients do not wait behind long batches of them.
public final class LeaseClock {
    /// The heap that a lease takes here, with its part of the deadlines of revoked ones.
    public static final int LEASE_BYTES = 160;

    static final int MAX_EXPIRIES_AT_ONCE = 64;

    /// Enough to keep up that rate between distant members.
    static final int MAX_PENDING_EXPIRIES = 4 * MAX_EXPIRIES_AT_ONCE;

    private static final int SPARE_DEADLINES = 1024;

    /// Delay before a refused expiry is proposed again. While an alarm refuses all writes, each
    /// attempt adds an entry to the log.
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Ticker ticker;
    private final Duration electionTimeout;
    private final BooleanSupplier inGrace;
    private final Expiry expiry;
    private Map<Long, TimedLease> leases = new ConcurrentHashMap<>();
    private final PriorityQueue<TimedLease> deadlines =
            new PriorityQueue<>(Comparator.comparingLong(lease -> lease.checkAt));

    /// The ends of expired leases for which renewals wait.
    private final Map<Long, CompletableFuture<Void>> awaitedEnds = new HashMap<>();

    private final long origin;
    private int pendingExpiries;
    private OptionalLong leadingTerm = OptionalLong.empty();

    /// Proposes the expiry of a lease, and completes when it was applied or has failed.
    @FunctionalInterface
    public interface Expiry {
        CompletionStage<?> propose(long lease, long term);
    }

    /// The result of a keep-alive.
    public sealed interface Renewal {
        record Renewed(long ttlSeconds) implements Renewal {}

        record NoSuchLease() implements Renewal {}

        /// The lease had expired before the renewal arrived. `ended` completes when the lease is
        /// removed, and fails when this member no longer leads. All renewals of the lease share it.
        record Expired(CompletableFuture<Void> ended) implements Renewal {}
    }

    /// @param remainingSeconds rounded down, and at least 0
    public record TimeToLive(long grantedSeconds, long remainingSeconds) {}

    private static final class TimedLease {
        final long id;
        final long ttlSeconds;

        /// 0 once it is used or outdated.
        long importedSeconds;

        volatile long deadline;

        /// Its place in `deadlines`, which must not change while it is there.
        long checkAt;

        /// Stays set when the proposal fails, because it may be applied all the same.
        boolean expiryProposed;

        TimedLease(Lease lease) {
            this.id = lease.id();
            this.ttlSeconds = lease.ttlSeconds();
            this.importedSeconds = Math.min(lease.importedSeconds(), ttlSeconds);
        }
    }

    /// @param inGrace whether renewals may wait unread, as [PauseGrace] tells
    public LeaseClock(
            Ticker ticker, Duration electionTimeout, BooleanSupplier inGrace, Expiry expiry) {
        this.ticker = ticker;
        this.electionTimeout = electionTimeout;
        this.inGrace = inGrace;
        this.expiry = expiry;
        this.origin = ticker.nanos();
    }

    public synchronized void granted(long id, long ttlSeconds) {
        add(new Lease(id, ttlSeconds));
    }

    private void add(Lease granted) {
        TimedLease lease = new TimedLease(granted);
        leases.put(lease.id, lease);
        lease.deadline = after(lease.ttlSeconds);
        if (leadingTerm.isPresent()) {
            scheduleCheck(lease, lease.deadline);
            dropStaleDeadlines();
        }
    }

    public void revoked(long id) {
        CompletableFuture<Void> end;
        synchronized (this) {
            leases.remove(id);
            end = awaitedEnds.remove(id);
        }
        if (end != null) {
            end.complete(null);
        }
    }

    /// Replaces all leases, after the whole state was replaced.
    ///
    /// @param source passes on the leases one by one, because a list of all may not fit the heap
    public void replaced(Consumer<Consumer<Lease>> source) {
        synchronized (this) {
            // A list that is being made keeps the old leases.
            leases = new ConcurrentHashMap<>();
            deadlines.clear();
            source.accept(this::add);
        }
        failAwaitedEnds();
    }

    /// Starts expiring leases in `term`. Every lease gets its full time to live and an election
    /// timeout.
    public synchronized void elected(long term) {
        leases.values().forEach(lease -> lease.importedSeconds = 0);
        electedAfterImport(term);
    }

    /// As [#elected], but imported leases get only the time that they had left. Only for the first
    /// leader after the import: later ones do not know which leases it has renewed.
    public synchronized void electedAfterImport(long term) {
        leadingTerm = OptionalLong.of(term);
        deadlines.clear();
        for (TimedLease lease : leases.values()) {
            long seconds = lease.importedSeconds > 0 ? lease.importedSeconds : lease.ttlSeconds;
            lease.expiryProposed = false;
            lease.deadline = after(seconds) + electionTimeout.toNanos();
            scheduleCheck(lease, lease.deadline);
        }
    }

    public void deposed() {
        synchronized (this) {
            leadingTerm = OptionalLong.empty();
            deadlines.clear();
        }
        failAwaitedEnds();
    }

    private void failAwaitedEnds() {
        List<CompletableFuture<Void>> ends;
        synchronized (this) {
            ends = List.copyOf(awaitedEnds.values());
            awaitedEnds.clear();
        }
        ends.forEach(
                end -> end.completeExceptionally(new StoreErrorException(StoreError.NOT_LEADER)));
    }

    /// Renews a lease. The result only holds if leadership was confirmed before. On a member that
    /// was elected but not notified of it yet, deadlines are outdated; they do not expire anything.
    public synchronized Renewal renew(long id) {
        TimedLease lease = leases.get(id);
        if (lease == null) {
            return new Renewal.NoSuchLease();
        }
        if (leadingTerm.isEmpty() && lease.expiryProposed) {
            // The next leader may commit the expiry, so only that one can tell.
            return new Renewal.Expired(StoreError.NOT_LEADER.failedFuture());
        }
        if (leadingTerm.isPresent() && hasExpired(lease)) {
            return new Renewal.Expired(
                    awaitedEnds.computeIfAbsent(id, _ -> new CompletableFuture<>()));
        }

        // Its place in `deadlines` is corrected when it is due, so that renewals use no memory.
        lease.deadline = after(lease.ttlSeconds);
        lease.importedSeconds = 0;
        return new Renewal.Renewed(lease.ttlSeconds);
    }

    private boolean hasExpired(TimedLease lease) {
        return lease.expiryProposed || (lease.deadline <= now() && !inGrace.getAsBoolean());
    }

    /// The number of leases.
    public synchronized int size() {
        return leases.size();
    }

    /// The granted and remaining time of a lease; empty if there is no such lease.
    public synchronized Optional<TimeToLive> timeToLive(long id) {
        TimedLease lease = leases.get(id);
        if (lease == null) {
            return Optional.empty();
        }
        long remaining = Math.max(0, lease.deadline - now());
        return Optional.of(
                new TimeToLive(lease.ttlSeconds, TimeUnit.NANOSECONDS.toSeconds(remaining)));
    }

    /// The ids of all leases, sorted by deadline. It reads them without the lock, because apply and
    /// renewals need that. A lease that is granted or revoked meanwhile may or may not be listed.
    public List<Long> ids() {
        record Listed(long deadline, long id) {}
        Map<Long, TimedLease> current;
        synchronized (this) {
            current = leases;
        }
        return current.values().stream()
                .map(lease -> new Listed(lease.deadline, lease.id))
                .sorted(Comparator.comparingLong(Listed::deadline).thenComparingLong(Listed::id))
                .map(Listed::id)
                // An id that is granted again meanwhile may be met twice.
                .distinct()
                .toList();
    }

    /// Proposes the expiry of the leases whose deadline has passed. A proposal that failed is
    /// repeated later.
    ///
    /// @return true if an expiry was proposed, or if more leases may be due
    public boolean expireDue() {
        List<TimedLease> due;
        long term;
        synchronized (this) {
            if (leadingTerm.isEmpty()) {
                return false;
            }
            term = leadingTerm.getAsLong();
            due = takeDue();
        }
        for (TimedLease lease : due) {
            expiry.propose(lease.id, term)
                    .whenComplete((applied, failure) -> finished(lease, term));
        }
        return !due.isEmpty() || hasDueLeases();
    }

    private synchronized boolean hasDueLeases() {
        return !deadlines.isEmpty() && deadlines.element().checkAt <= now();
    }

    private List<TimedLease> takeDue() {
        // Read before the grace is checked, so that a pause between the two expires no lease.
        long now = now();
        if (inGrace.getAsBoolean()) {
            return List.of();
        }
        List<TimedLease> due = new ArrayList<>();
        while (!deadlines.isEmpty()
                && deadlines.element().checkAt <= now
                && due.size() < MAX_EXPIRIES_AT_ONCE
                && pendingExpiries < MAX_PENDING_EXPIRIES) {
            TimedLease lease = deadlines.remove();
            boolean exists = !isStale(lease);
            if (exists && lease.deadline > now) {
                scheduleCheck(lease, lease.deadline);
            } else if (exists) {
                lease.expiryProposed = true;
                due.add(lease);
                pendingExpiries++;
            }
        }
        return due;
    }

    private synchronized void finished(TimedLease lease, long term) {
        pendingExpiries--;
        if (!isStale(lease) && leadingTerm.equals(OptionalLong.of(term))) {
            scheduleCheck(lease, now() + RETRY_NANOS);
        }
    }

    private void scheduleCheck(TimedLease lease, long atNanos) {
        lease.checkAt = atNanos;
        deadlines.add(lease);
    }

    /// Drops the deadlines of revoked leases when there are many of them.
    private void dropStaleDeadlines() {
        if (deadlines.size() > leases.size() + leases.size() / 2 + SPARE_DEADLINES) {
            deadlines.removeIf(this::isStale);
        }
    }

    /// Compares the lease, not only its id, because the id may have been granted again.
    private boolean isStale(TimedLease lease) {
        return leases.get(lease.id) != lease;
    }

    private long after(long seconds) {
        return now() + TimeUnit.SECONDS.toNanos(seconds);
    }

    /// Starts at 0, so that the deadlines of the longest leases (9,000,000,000 s) do not overflow.
    private long now() {
        return ticker.nanos() - origin;
    }
}
