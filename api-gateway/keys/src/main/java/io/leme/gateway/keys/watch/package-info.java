/// The changes of one namespace. One watch of the store, the *feed*, serves all its watchers and
/// counts its usage.
///
/// A watcher is only a position in the feed's recent events, so a slow one needs no buffer. If
/// these no longer reach back to it, it reads the older events from the store, a page at a time.
/// Events are delivered in order, once, and in whole revisions.
@NullMarked
package io.leme.gateway.keys.watch;

import org.jspecify.annotations.NullMarked;
