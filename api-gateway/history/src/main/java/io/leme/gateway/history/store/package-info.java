/// The resource `stores` of the group `history.leme.io`: the members of each store of the gateway,
/// and in the subresource `top` request rate and size by prefix and client.
///
/// The store sees the gateway as one client, and never sees the reads and watches that the cache
/// serves. So the gateway counts those itself, by user and by the prefix of their keys.
///
/// The gateway may read all of its keys, and its callers may not: every row passes
/// [VisiblePrefixes].
@NullMarked
package io.leme.gateway.history.store;

import org.jspecify.annotations.NullMarked;
