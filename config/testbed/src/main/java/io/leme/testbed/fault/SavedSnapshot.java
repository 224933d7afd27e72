package io.leme.testbed.fault;

import java.nio.file.Path;

/// A snapshot that was saved under faults.
///
/// @param leastRevision which its member had reached before
public record SavedSnapshot(Path file, long leastRevision) {}
