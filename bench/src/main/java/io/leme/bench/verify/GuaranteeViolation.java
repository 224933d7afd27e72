package io.leme.bench.verify;

/// A violation that a check has found.
///
/// @param check the name of the guarantee, such as `linearizability`
/// @param nanos when it was broken
public record GuaranteeViolation(String check, long nanos, String text) {}
