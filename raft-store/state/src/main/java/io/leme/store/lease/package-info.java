/// Leases: their replicated state, and the clock with which the leader expires them.
///
/// A lease deletes its keys when it is not renewed in time. Its existence, its granted time to live
/// and the keys attached to it are replicated state, written by `apply`. Only the leader's clock
/// decides when a lease expires; the leader then proposes to revoke it. So the tables hold no
/// times.
@NullMarked
package io.leme.store.lease;

import org.jspecify.annotations.NullMarked;
