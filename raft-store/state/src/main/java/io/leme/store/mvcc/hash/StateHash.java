package io.leme.store.mvcc.hash;

/// A hash of the whole logical state after one log entry. It is equal on all members that have
/// applied the same entries.
///
/// @param appliedIndex index of the last applied log entry
/// @param revision revision of the last change
/// @param compactRevision revision of the last compaction, -1 before the first
/// @param hash first 8 bytes of a SHA-256 over the rows
public record StateHash(long appliedIndex, long revision, long compactRevision, long hash) {}
