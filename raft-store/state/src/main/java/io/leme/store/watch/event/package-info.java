/// Events in the form in which watchers receive them.
///
/// A selection determines which events a watcher receives. Each event is encoded once, and the
/// events of whole revisions are combined into one message, which all watchers with the same
/// selection share.
///
/// Used by the watch hub and, for the encoding, by `rpc`.
@NullMarked
package io.leme.store.watch.event;

import org.jspecify.annotations.NullMarked;
