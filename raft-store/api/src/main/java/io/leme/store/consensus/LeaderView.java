package io.leme.store.consensus;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/// The leader of the cluster, as far as this member knows.
public interface LeaderView {
    /// Id of this member.
    long self();

    /// Member id of the leader, if one is known.
    OptionalLong leader();

    /// Whether this member leads, has applied an entry of its term, and got replies from a quorum
    /// within an election timeout.
    boolean isLeader();

    long term();

    long committedIndex();

    /// On the leader, the last entry that any member may have applied. It can be above
    /// [#committedIndex], because a follower may know of a commit first.
    long readIndex();

    long appliedIndex();

    /// The voter that should lead next: the one with most of the log among those that `mayLead` and
    /// are alive. Empty when there is none, or this member doesn't lead.
    OptionalLong successor(LongPredicate mayLead);

    /// Transfers the leadership to `member`. Completes when it leads. Fails with
    /// [io.leme.store.error.StoreErrorException]: NOT_LEADER when this member doesn't lead,
    /// TRANSFER_TIMEOUT when the other one doesn't lead within `timeout`, or no longer replies.
    CompletableFuture<Void> transferTo(long member, Duration timeout);

    void addListener(Listener listener);

    /// Called on a thread of the log: must not block.
    interface Listener {
        /// This member leads from now on in `term`.
        default void elected(long term) {}

        /// This member no longer leads.
        default void deposed() {}

        /// The known leader has changed; empty while there is none.
        default void leaderChanged(OptionalLong leader) {}
    }
}
