/// The key space of each namespace, with its leases, locks, watches and quota. REST and gRPC both
/// call these classes, with the local keys of a namespace.
///
/// A key space belongs to the UID of its namespace. Each operation runs in a transaction that
/// compares the version of the namespace's object, so a gateway whose caches lag neither reads nor
/// writes the keys of a namespace that has been deleted.
@NullMarked
package io.leme.gateway.keys.space;

import org.jspecify.annotations.NullMarked;
