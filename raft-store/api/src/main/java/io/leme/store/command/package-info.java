/// The commands of the replicated state machine and their results.
///
/// A [io.leme.store.command.Command] is one replicated request. Commands are proposed in an
/// [io.leme.store.command.Envelope], and a Raft log entry holds one envelope or several. Everything
/// that depends on clocks, randomness or configuration is decided before an envelope is encoded, so
/// applying it is a pure function of state and envelope. That includes its time, and the
/// [io.leme.store.command.CommandAuthor] of each command.
@NullMarked
package io.leme.store.command;

import org.jspecify.annotations.NullMarked;
