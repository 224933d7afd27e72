package io.leme.bench.verify;

/// A fault from its beginning to its end.
///
/// @param target the servers or links that it has affected
public record FaultSpan(String kind, String target, long fromNanos, long toNanos) {}
