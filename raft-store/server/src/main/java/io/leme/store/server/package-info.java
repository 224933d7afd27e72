/// The parts from which [io.leme.store.StoreServer] builds a running member: threads, settings of
/// the log, services, periodic tasks, and the dispatch of applied changes to the components that
/// need them.
///
/// Also determines at the start which member of which cluster this is, and publishes the member to
/// the cluster when there is a leader.
@NullMarked
package io.leme.store.server;

import org.jspecify.annotations.NullMarked;
