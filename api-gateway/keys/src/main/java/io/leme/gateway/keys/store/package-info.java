/// The keys of applications as the store has them: their layout, the translation of requests and
/// responses, and the calls. The messages of etcd's API are the only model, for REST too.
///
/// A key or a lease ID is *stored* if it is that of the store, and *local* if it is that of a
/// namespace. No local key or range translates to a stored one outside of its namespace.
@NullMarked
package io.leme.gateway.keys.store;

import org.jspecify.annotations.NullMarked;
