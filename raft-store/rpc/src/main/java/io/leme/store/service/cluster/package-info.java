/// The members of the cluster (etcd: the Cluster service).
///
/// The list of members is replicated state, and is changed by commands. Raft's own membership
/// follows it: the leader adds a new member to Raft when it answers on its peer port, one at a
/// time, and removes others. A removed member stays, and votes, until the leader confirms that Raft
/// has removed it. Then it stops.
///
/// [io.leme.store.service.cluster.FormatUpgrade] raises the format of the state when all members
/// agree. [io.leme.store.service.cluster.RevisionClock] gives envelopes their time, as far as
/// [io.leme.store.service.cluster.ClockComparison] finds the other members' clocks to agree.
@NullMarked
package io.leme.store.service.cluster;

import org.jspecify.annotations.NullMarked;
