/// etcd's watches: the events of applied revisions, and of past ones, for the watchers of each
/// client.
///
/// Terms: a *watcher* receives the events of a *selection* (a key range and filters) from a
/// revision on. A *stream* is one call of a client, with any number of watchers. A watcher is
/// *synced* when it receives events as they are applied, and *unsynced* while it reads older ones
/// from storage, as in etcd. *Delivered* is the last revision that all synced watchers have
/// received.
///
/// Invariants: a watcher receives every event of its selection once, in order, in whole revisions.
/// A progress notification is sent only after all events up to its revision. A client that reads
/// slowly costs a bounded amount of memory, because its watchers become unsynced. The apply thread
/// never waits for watchers. Connections take turns in reading history, and none can take all of
/// the memory or fill the queue of tasks.
///
/// The path of an event: `WatchHub.changed` queues it for the event loop, the index of synced
/// watchers finds who receives it, it is encoded once, and goes to the sink of each stream or into
/// its send queue.
///
/// All state belongs to the hub's thread; other threads queue tasks for it.
@NullMarked
package io.leme.store.watch;

import org.jspecify.annotations.NullMarked;
