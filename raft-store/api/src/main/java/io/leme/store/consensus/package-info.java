/// The interfaces of a replicated log, without naming an implementation: a log of opaque entries
/// ([EntryLog]) that drives a state machine ([ReplicatedState]), its leader ([LeaderView]) and
/// members ([Membership]), linearizable reads ([ReadIndex]), and calls between members
/// ([PeerCalls]).
///
/// The only implementation is `ratis`. Entries cross the border as bytes.
@NullMarked
package io.leme.store.consensus;

import org.jspecify.annotations.NullMarked;
