package io.leme.store.command;

/// Gives the history that follows an id, so that the pieces of an archive can be told from those of
/// a cluster that has branched off. It has no effect unless the timeline of the state is
/// `previous`. Proposed only from format 3 on.
///
/// @param previous 0 for a state without a timeline
public record BeginTimeline(long previous, long id) implements Command {}
