package io.leme.store.archive.writer;

import java.time.Duration;

/// The archive's settings for writing and retention.
///
/// @param retention how far back every moment can be restored; zero for ever
/// @param baseInterval between two bases, if the state has changed
/// @param segmentBytes a segment ends with the entry that reaches this size, before compression
/// @param lastRound how long a member that stops waits for its last entries to be archived
public record ArchivePolicy(
        Duration retention, Duration baseInterval, int segmentBytes, Duration lastRound) {}
