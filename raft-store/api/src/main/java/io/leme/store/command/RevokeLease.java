package io.leme.store.command;

/// Revokes a lease on request of a client, and deletes its keys in one revision.
public record RevokeLease(long id) implements Command {}
