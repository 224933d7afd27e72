/// The scheduler's cache of the nodes and of the pods on them. Objects are parsed when they change,
/// and sums are kept up to date, so that checking a pod against a node reads no JSON.
///
/// Threads: the records are immutable; everything else belongs to the scheduling loop.
@NullMarked
package io.leme.controllers.scheduler.model;

import org.jspecify.annotations.NullMarked;
