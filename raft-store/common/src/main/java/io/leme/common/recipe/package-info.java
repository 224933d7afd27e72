/// etcd's locks and elections, for the store's port and the gateway's.
///
/// They are the recipes of etcd's clients: each owner has a key under the name of the lock or the
/// election, and the oldest key wins. So clients that run a recipe themselves share the same queue.
/// The steps block, and are ordinary calls of their caller, with its rights and limits.
@NullMarked
package io.leme.common.recipe;

import org.jspecify.annotations.NullMarked;
