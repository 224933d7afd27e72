package io.leme.store.base;

/// How much of a limited resource is taken.
///
/// @param refusals the number of requests that were refused because of the limit
public record Usage(long used, long limit, long refusals) {}
