/// etcd's Lock and Election services, which are built on the KV, Lease and Watch services of this
/// member.
///
/// They are the recipes of etcd's clients: each owner has a key under the name of the lock or the
/// election, and the oldest key wins. So clients that run a recipe themselves share the same queue.
///
/// Each call runs on a virtual thread of its own, with the credentials of its caller.
@NullMarked
package io.leme.store.rpc.recipe;

import org.jspecify.annotations.NullMarked;
