/// The state machine, and the only package that writes state. It is a pure function of state and
/// log entry: it uses no clock, no randomness, no threads, and no settings that may differ between
/// members.
///
/// A log entry holds one or several envelopes. [io.leme.store.apply.Applier] executes their
/// commands in order, and each command sees the effects of the previous ones. Alarms and
/// permissions may refuse a command, which then changes nothing and returns an error. Data,
/// revision and applied index are written in one batch, then the new state is published, and
/// finally the [io.leme.store.apply.ApplyObserver] is called. Only an entry that deletes or
/// overwrites megabytes takes further batches before it is published.
///
/// Invariants: an entry at or below the applied index is skipped, so replaying the log after a
/// crash is harmless. Every failure other than a refused command (an entry that cannot be read,
/// storage that fails, rows that contradict each other) is thrown, and the member stops.
@NullMarked
package io.leme.store.apply;

import org.jspecify.annotations.NullMarked;
