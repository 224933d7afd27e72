package io.leme.store.command;

/// Grants a lease. The id was chosen, and the TTL raised to its minimum, before the command was
/// proposed.
public record GrantLease(long id, long ttlSeconds) implements Command {}
