/// Watchers: they receive changes of keys as they happen.
///
/// A **watcher** receives all changes of a key range from a revision on, each once, in order, and
/// those of one revision together in one batch. When the connection breaks, the watcher resumes by
/// itself on any endpoint, right after the last revision that its listener received; the listener
/// notices only the delay. A watcher ends by itself in three cases: the store has compacted events
/// that it may have missed, the store has gone back before revisions that it has received
/// (`FUTURE_REVISION`), or the store refuses it.
///
/// Many watchers share one **stream**. When a listener is slower than its events arrive, the buffer
/// of its watcher fills up, and then the store holds its events back until there is room again: no
/// event is dropped, memory stays bounded, and other watchers go on.
///
/// **Progress** is the revision up to which a watcher has received all events, also when there were
/// none. The store reports it periodically if the watcher asks for that, and on request. The client
/// tracks it for each watcher, and notices a store that has gone back. It leaves both to the
/// listener of a watcher that has a stream of its own and asks for periodic progress.
@NullMarked
package io.leme.client.watch;

import org.jspecify.annotations.NullMarked;
