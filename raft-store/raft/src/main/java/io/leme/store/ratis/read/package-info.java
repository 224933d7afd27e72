/// Linearizable reads (etcd: ReadIndex).
///
/// [RatisReadIndex] asks the leader for the last entry that may be committed, once for all callers
/// that wait ([ReadIndexBatcher]), and lets them read when this member has applied that entry
/// ([AppliedIndex]). The leader confirms that it still leads after the request.
@NullMarked
package io.leme.store.ratis.read;

import org.jspecify.annotations.NullMarked;
