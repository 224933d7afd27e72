/// Watches: which events they get, where they find them, their bookmarks and their lifetimes.
///
/// Terms. A **change** holds the state of an object before and after a write. The **selection** of
/// a watch turns it into an event: DELETED when the object leaves the selection, ADDED when it
/// enters. The **history** has the changes of a type that are in memory, and a **gap** where only
/// the store has them.
///
/// Invariants: the watch of a client is a position in the history, and holds one revision at most.
/// It is never ended for being slow. It fails with 410 only if the store can't supply what it
/// needs, or if the cache starts over without a way from the old state to the new one. A change
/// costs only the watches that may select it, and progress costs none.
///
/// Threads: one thread per type publishes changes and never waits for a reader; one reader per
/// watch takes events and never waits for the store, which [io.leme.gateway.storage.watch.CatchUp]
/// reads for it.
@NullMarked
package io.leme.gateway.storage.watch;

import org.jspecify.annotations.NullMarked;
