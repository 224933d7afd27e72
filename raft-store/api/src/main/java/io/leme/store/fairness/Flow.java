package io.leme.store.fairness;

/// The requests of one identity on one connection.
///
/// @param identity a user, or the host of a client that has none
/// @param connection two connections with the same number share a flow
public record Flow(String identity, int connection) {}
