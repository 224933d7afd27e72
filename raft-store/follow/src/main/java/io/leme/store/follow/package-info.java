/// Keeps an exact copy of another cluster, the *source*, and takes over from it. Such a cluster is
/// a *standby*. Identifiers here, like the alerts, call it a follower; Raft's role is not meant.
///
/// The leader runs a [io.leme.store.follow.FollowSession] with one member of the source. It imports
/// a snapshot and then copies the events of one watch, both through the log, so other members and
/// the archive need nothing special. Every member passes calls on to the source by itself
/// ([io.leme.store.follow.CallRouter]).
///
/// Invariants: each change of the [io.leme.store.command.FollowState] is a compare-and-swap in the
/// log. A fence is raised only after the log has begun its attempt, and removed only after the log
/// has aborted it. The cluster takes writes only after it has applied the last revision of a fenced
/// source, so the two never both take writes. A whole copy is dropped only for a whole snapshot,
/// and only with a [io.leme.store.follow.ContinuationProof] or the consent of an operator.
@NullMarked
package io.leme.store.follow;

import org.jspecify.annotations.NullMarked;
