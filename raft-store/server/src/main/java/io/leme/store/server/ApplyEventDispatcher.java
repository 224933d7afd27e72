package io.leme.store.server;

import io.leme.store.apply.ApplyObserver;
import io.leme.store.auth.SimpleTokenProvider;
import io.leme.store.base.Bytes;
import io.leme.store.command.Envelope;
import io.leme.store.command.Result;
import io.leme.store.consensus.groupcommit.GroupCommit;
import io.leme.store.lease.LeaseClock;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.server.metrics.AppliedCounters;
import io.leme.store.service.maintenance.CompactionHashes;
import io.leme.store.watch.WatchHub;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Passes applied changes on to the components that depend on them.
///
/// The state machine has to exist before those components, so they are set later. What happens
/// before that is part of the state that they start from. Threads: the apply thread calls the
/// listener methods. Components are set by another thread before the log is opened, or, for group
/// commit, before anything is proposed.
public final class ApplyEventDispatcher implements ApplyObserver {
    private final AppliedCounters counts = new AppliedCounters();
    private volatile @Nullable WatchHub hub;
    private volatile @Nullable LeaseClock leases;
    private volatile @Nullable GroupCommit proposals;
    private volatile @Nullable CompactionHashes hashes;
    private volatile Runnable replaced = () -> {};
    private volatile Runnable membersChanged = () -> {};
    private final List<Runnable> followed = new CopyOnWriteArrayList<>();
    private final SimpleTokenProvider tokens;

    public ApplyEventDispatcher(SimpleTokenProvider tokens) {
        this.tokens = tokens;
    }

    /// @param afterReplacement resets the lease clock after the whole state was replaced
    public void join(WatchHub hub, LeaseClock leases, Runnable afterReplacement) {
        this.replaced = afterReplacement;
        this.hub = hub;
        this.leases = leases;
    }

    /// @param changed called when members changed; must return at once
    public void join(Runnable changed) {
        this.membersChanged = changed;
    }

    public void join(GroupCommit proposals) {
        this.proposals = proposals;
    }

    public void join(CompactionHashes hashes) {
        this.hashes = hashes;
    }

    /// @param listener called as [#followed] is, after those that were added before it
    public void onFollowed(Runnable listener) {
        followed.add(listener);
    }

    public AppliedCounters counts() {
        return counts;
    }

    @Override
    public void applying() {
        counts.times.begin();
        GroupCommit target = proposals;
        if (target != null) {
            target.applying();
        }
    }

    @Override
    public boolean needsPreviousValue(Bytes key) {
        WatchHub target = hub;
        return target != null && target.needsPreviousValue(key);
    }

    @Override
    public void changed(List<RevisionEvents> revisions) {
        counts.count(revisions);
        WatchHub target = hub;
        if (target != null) {
            target.changed(revisions);
        }
    }

    @Override
    public void applied(Envelope envelope, List<Result> results) {
        counts.count(envelope, results);
        GroupCommit target = proposals;
        if (target != null) {
            target.applied(envelope, results);
        }
    }

    @Override
    public IntConsumer executing(Envelope envelope) {
        GroupCommit target = proposals;
        return target == null ? _ -> {} : target.executing(envelope);
    }

    @Override
    public void leaseGranted(long id, long ttlSeconds) {
        LeaseClock target = leases;
        if (target != null) {
            target.granted(id, ttlSeconds);
        }
    }

    @Override
    public void leaseRevoked(long id) {
        LeaseClock target = leases;
        if (target != null) {
            target.revoked(id);
        }
    }

    @Override
    public void membersChanged() {
        membersChanged.run();
    }

    @Override
    public void loggedIn(String user, String token) {
        tokens.add(token, user);
    }

    @Override
    public void loggedOut(String user) {
        tokens.revoke(user);
    }

    @Override
    public void allLoggedOut() {
        tokens.revokeAll();
    }

    @Override
    public void compacting(long revision) {
        CompactionHashes target = hashes;
        if (target != null) {
            target.compacting(revision);
        }
    }

    @Override
    public void replaced() {
        // The entries that were skipped may have deleted users or changed their passwords.
        tokens.revokeAll();
        WatchHub target = hub;
        if (target != null) {
            replaced.run();
            target.replaced();
        }
        membersChanged();
    }

    @Override
    public void skippedEvents() {
        WatchHub target = hub;
        if (target != null) {
            target.replaced();
        }
    }

    @Override
    public void historyBroken() {
        WatchHub target = hub;
        if (target != null) {
            replaced.run();
            target.historyBroken();
        }
    }

    @Override
    public void followed() {
        followed.forEach(Runnable::run);
    }
}
