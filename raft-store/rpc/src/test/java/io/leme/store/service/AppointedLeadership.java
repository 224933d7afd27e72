package io.leme.store.service;

import io.leme.store.consensus.LeaderView;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/// Whoever is appointed leads.
public final class AppointedLeadership implements LeaderView {
    private final long self;
    private volatile long leads;
    private volatile long committed;

    public AppointedLeadership(long self, long leads) {
        this.self = self;
        this.leads = leads;
    }

    /// Commits an entry that is never applied.
    void commit() {
        committed = 1;
    }

    void appoint(long member) {
        leads = member;
    }

    @Override
    public long self() {
        return self;
    }

    @Override
    public OptionalLong leader() {
        return OptionalLong.of(leads);
    }

    @Override
    public boolean isLeader() {
        return self == leads;
    }

    @Override
    public long term() {
        return 1;
    }

    @Override
    public long committedIndex() {
        // Only a follower knows of the commit.
        return 0;
    }

    @Override
    public long readIndex() {
        return committed;
    }

    @Override
    public long appliedIndex() {
        return 0;
    }

    @Override
    public OptionalLong successor(LongPredicate mayLead) {
        return OptionalLong.empty();
    }

    @Override
    public CompletableFuture<Void> transferTo(long member, Duration patience) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException());
    }

    @Override
    public void addListener(Listener listener) {
        // Nobody is told.
    }
}
