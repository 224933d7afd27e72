/// etcd's Lock and Election services, which run `io.leme.common.recipe` on the KV, Lease and Watch
/// services of this member.
///
/// Each call runs on a virtual thread of its own, with the credentials of its caller.
@NullMarked
package io.leme.store.rpc.recipe;

import org.jspecify.annotations.NullMarked;
