package io.leme.client.history;

/// The place of a change in the history.
///
/// @param subRevision counts the changes of the revision, from 0
public record Position(long revision, int subRevision) {}
