package io.leme.store.service.maintenance;

import io.leme.store.apply.Applier;
import io.leme.store.base.Histogram;
import io.leme.store.base.Ticker;
import io.leme.store.command.MemberAlarm;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.consensus.LeaderView;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.service.BoundedExecutor;
import io.leme.store.service.maintenance.CompactionHashes.Recorded;
import io.leme.store.telemetry.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Maintains this member and reports its state, without asking other members.
public final class MaintenanceOperations {
    private static final double FIRST_SECONDS = 0.01;
    private static final int BUCKETS = 15;

    private final LeaderView leadership;
    private final Supplier<Verdict> health;
    private final Applier state;
    private final Alarms alarms;
    private final SpaceQuota quota;
    private final Duration patience;
    private final BoundedExecutor reads;
    private final CompactionHashes compactions;
    private final Ticker ticker;
    private final Histogram hashes = new Histogram(FIRST_SECONDS, BUCKETS);
    private final Histogram keyHashes = new Histogram(FIRST_SECONDS, BUCKETS);
    private final AtomicInteger defragmenting = new AtomicInteger();
    private final Object defragmentTurn = new Object();

    /// The defragmentation that has not begun yet.
    private final AtomicReference<@Nullable CompletableFuture<Void>> nextDefragment =
            new AtomicReference<>();

    /// A hash over keys up to `revision`. `currentRevision` is that of the member when it was
    /// computed.
    public record KeyHash(int hash, long revision, long currentRevision, long compactRevision) {}

    /// @param patience the longest wait for a transfer of the leadership
    /// @param reads computes hashes
    public MaintenanceOperations(
            LeaderView leadership,
            Supplier<Verdict> health,
            Applier state,
            Alarms alarms,
            SpaceQuota quota,
            Duration patience,
            BoundedExecutor reads,
            Ticker ticker) {
        this.leadership = leadership;
        this.health = health;
        this.state = state;
        this.alarms = alarms;
        this.quota = quota;
        this.patience = patience;
        this.reads = reads;
        this.ticker = ticker;
        this.compactions = new CompactionHashes(state, state::diskBytes, reads);
    }

    /// Has to be told of compactions.
    public CompactionHashes compactions() {
        return compactions;
    }

    /// Hashes the whole state of this member. Reads all of it.
    public CompletableFuture<StateHash> hash() {
        return reads.submit(() -> timed(hashes, state::stateHash));
    }

    /// Hashes the keys of this member up to a revision, as etcd does. Reads all of them.
    ///
    /// Fails with COMPACTED or FUTURE_REVISION for a revision that this member does not have.
    ///
    /// @param revision 0 for the current one
    public CompletableFuture<KeyHash> keyHash(long revision) {
        return compactions.at(revision).thenCompose(recorded -> keyHash(revision, recorded));
    }

    private CompletableFuture<KeyHash> keyHash(long revision, Optional<Recorded> recorded) {
        if (recorded.isEmpty()) {
            return reads.submit(() -> timed(keyHashes, () -> readKeyHash(revision)));
        }
        Recorded hash = recorded.get();
        return CompletableFuture.completedFuture(
                new KeyHash(hash.hash(), revision, state.revision(), hash.compactRevision()));
    }

    private KeyHash readKeyHash(long revision) {
        try (ReadView view = state.open()) {
            long upTo = revision == 0 ? view.revision() : revision;
            return new KeyHash(view.hashKv(upTo), upTo, view.revision(), view.compactRevision());
        }
    }

    /// Gives the space of deleted data back to the file system. Blocks no other request. All
    /// callers that arrive during one run share the next.
    public CompletableFuture<Void> defragment() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        CompletableFuture<Void> waiting = nextDefragment.compareAndExchange(null, done);
        if (waiting != null) {
            return waiting.copy();
        }
        Thread.ofPlatform()
                .daemon()
                .name("defragment")
                .start(() -> {
                    try {
                        synchronized (defragmentTurn) {
                            nextDefragment.set(null);
                            compactions.finished().join();
                            defragmentState();
                        }
                        quota.measureAfterDefragment();
                        done.complete(null);
                    } catch (RuntimeException failure) {
                        done.completeExceptionally(failure);
                    }
                });
        return done.copy();
    }

    private void defragmentState() {
        defragmenting.incrementAndGet();
        try {
            state.defragment();
        } finally {
            defragmenting.decrementAndGet();
        }
    }

    /// Transfers the leadership, which this member must have, to `target`.
    ///
    /// @param isVoter whether a member may lead
    public CompletableFuture<Void> moveLeader(long target, LongPredicate isVoter) {
        if (leadership.leader().orElse(0) != leadership.self()) {
            return StoreError.NOT_LEADER.failedFuture();
        }
        if (!isVoter.test(target)) {
            return StoreError.BAD_TRANSFEREE.failedFuture();
        }
        return leadership.transferTo(target, patience);
    }

    public void register(Metrics metrics) {
        metrics.histogram(
                "etcd_mvcc_hash_duration_seconds", "Time of hashes over the whole state.", hashes);
        metrics.histogram(
                "etcd_mvcc_hash_rev_duration_seconds",
                "Time of hashes over keys up to a revision.",
                keyHashes);
        metrics.gauge(
                "etcd_disk_defrag_inflight",
                "Whether this member defragments. 1 is yes, 0 is no.",
                () -> defragmenting.get() > 0 ? 1 : 0);
    }

    private <T> T timed(Histogram times, Supplier<T> work) {
        long began = ticker.nanos();
        T done = work.get();
        times.recordNanos(ticker.nanos() - began);
        return done;
    }

    public LocalMemberStatus status() {
        long size = state.diskBytes();
        long leader = leadership.leader().orElse(0);
        // Read in this order, so that the applied index is never above the committed one.
        long applied = leadership.appliedIndex();
        long committed = Math.max(applied, leadership.committedIndex());
        return new LocalMemberStatus(
                size,
                Math.min(size, state.liveBytes()),
                quota.quotaBytes(),
                leader,
                committed,
                applied,
                leadership.term(),
                errors(leader));
    }

    private List<String> errors(long leader) {
        List<String> errors = new ArrayList<>();
        if (leader == 0) {
            errors.add(StoreError.NO_LEADER.text());
        }
        alarms.known().stream().map(MaintenanceOperations::text).forEach(errors::add);
        health.get().whyAside().ifPresent(errors::add);
        return errors;
    }

    /// The text format of Go's protocol buffers, which etcd returns here.
    private static String text(MemberAlarm alarm) {
        String kind = alarm.kind().etcdName();
        return "memberID:" + Long.toUnsignedString(alarm.member()) + " alarm:" + kind + " ";
    }

    /// The status of this member (etcd: `StatusResponse`). Sizes are in bytes; `leader` is 0 when
    /// none is known; `errors` are texts for people.
    public record LocalMemberStatus(
            long databaseSize,
            long databaseSizeInUse,
            long quota,
            long leader,
            long committedIndex,
            long appliedIndex,
            long term,
            List<String> errors) {
        public LocalMemberStatus {
            errors = List.copyOf(errors);
        }
    }
}
