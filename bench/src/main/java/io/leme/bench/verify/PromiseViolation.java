package io.leme.bench.verify;

/// A broken promise.
///
/// @param check the name of the promise, such as `linearizability`
/// @param nanos when it was broken
public record PromiseViolation(String check, long nanos, String text) {}
