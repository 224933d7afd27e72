/// A watch cache in front of the store: each type is listed once, then kept up to date by a single
/// watch of the store.
///
/// Words. The **history** is the bounded list of a type's latest changes, from which watches with
/// an older start revision are served. The **revision** of the cache is the store revision up to
/// which it has every change.
///
/// Invariants: a list without resourceVersion is linearizable. It reads the store's current
/// revision through a quorum and waits until the cache has reached it; a progress request makes the
/// cache advance even if only other types were written. Requests that the cache can't serve (old
/// revisions, later pages) go to the store below. When the revisions that the cache needs have been
/// compacted, it lists the type again, and open watches end with 410 so that their clients list
/// again too.
///
/// A value that can't be read is cached as a placeholder, so that it fails only the requests that
/// may need it: see [io.leme.gateway.storage.OnUnreadable].
///
/// Threads: one thread per type changes the state. Readers copy references under the same lock and
/// filter them without it.
///
/// Used through [io.leme.gateway.storage.ObjectStore]; created by `server`.
@NullMarked
package io.leme.gateway.cache;

import org.jspecify.annotations.NullMarked;
