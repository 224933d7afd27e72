/// A watch cache in front of the store: each type is listed once, then kept up to date by a single
/// watch of the store.
///
/// Terms. The **history** is the bounded list of a type's latest changes, from which watches with
/// an older start revision are served. The **revision** of the cache is the store revision up to
/// which it has every change.
///
/// Invariants: a list without resourceVersion is linearizable. It reads the store's current
/// revision through a quorum and waits until the cache has reached it; a progress request makes the
/// cache advance even if only other types were written. Requests that the cache can't serve (old
/// revisions, pages of a state that it has released) go to the store below. When its watch of the
/// store ends, it lists the type again; open watches go on, unless what they have missed is
/// compacted.
///
/// Only configuration and small types have their objects on the heap. A **large** type has the same
/// history and watches, but is read from the store with the help of [io.leme.gateway.cache.index].
/// So gets and lists are not for event loops.
///
/// A value that can't be read is cached as a placeholder, so that it fails only the requests that
/// may need it: see [io.leme.gateway.storage.OnUnreadable].
///
/// Threads: one thread per type changes the state. Readers take an immutable snapshot under the
/// same lock, and filter it without.
@NullMarked
package io.leme.gateway.cache;

import org.jspecify.annotations.NullMarked;
