package io.leme.store.consensus;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/// The members of the log: who receives and acknowledges its entries.
///
/// Threads: any.
public interface Membership {
    /// A member of the log with the address of its peer port. A learner receives the log and has no
    /// vote.
    record Peer(long id, String host, int port, boolean learner) {}

    /// The members in the last configuration of the log, committed or not.
    List<Peer> current();

    /// The members whose vote is committed, as far as this one knows.
    Set<Long> voters();

    /// Changes the members to `peers`, of which one may be new: it must be running, and is brought
    /// up to date before it counts. Only the leader can do so, one change at a time. Fails with
    /// [io.leme.store.error.StoreErrorException] UNHEALTHY when the change doesn't succeed.
    ///
    /// Only one voter may come or go, except that a single voter may promote two learners.
    CompletableFuture<Void> change(List<Peer> peers);

    /// Lets a pending [#change] go on without waiting for its new member, if that is silent or
    /// `unwanted`. The new member must be a learner.
    void skipStalledCatchUp(LongPredicate unwanted);

    /// Sets where a member is called, for Raft's messages and all others. The address in the log's
    /// configuration counts only for members for which none was set.
    void setAddress(long id, PeerEndpoint endpoint);

    /// Completes when a member of this cluster has answered at `endpoint`, on a connection of its
    /// own. Otherwise fails with an [java.io.IOException] that tells why.
    CompletableFuture<Void> probe(PeerEndpoint endpoint);

    /// How much of the leader's log a member has, from 0 to 1; 0 for an unknown one. Only the
    /// leader knows.
    double progress(long id);

    /// Whether another member answers and has nearly all of the log. Only the leader knows.
    boolean isInSync(long id);

    /// Whether a member is a learner of the log, or a change that gives it its vote may not be
    /// committed yet.
    boolean mayLackVote(long id);

    /// Whether a committed entry of the log has removed a member. Only the leader knows.
    boolean isRemoved(long id);

    /// Called when this member was removed from the cluster: from now on its log may stop by
    /// itself, which is no failure. Completes when it has stopped, because the other members have
    /// removed this one from the log.
    CompletableFuture<Void> expectRemoval();
}
