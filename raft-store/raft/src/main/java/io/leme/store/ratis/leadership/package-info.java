/// The leader of the cluster: what it knows of its followers, what it commits, how it proves that
/// it still leads, and how the leadership moves to another member.
///
/// A *term* is the time of one leader; [LeaderTerm] is what this member knows while it leads in
/// one. [FollowerObserver] sees every reply of a follower. From these replies [CommitRule] commits
/// entries, [LeadershipConfirmation] confirms the leadership in *rounds* that many callers share,
/// and [QuorumWatchdog] ends the leadership of a member that can no longer commit.
/// [LeadershipTransfer] gives it to another one.
///
/// Called on Ratis' network threads, partly under Ratis' locks: nothing here blocks them. Periodic
/// checks run on the member's tick.
@NullMarked
package io.leme.store.ratis.leadership;

import org.jspecify.annotations.NullMarked;
