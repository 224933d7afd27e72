package io.leme.store.command;

/// Revokes a lease that has expired on the clock of the leader of `term`. It has no effect in an
/// entry of another term, so that a leader that was paused cannot revoke a lease that a newer
/// leader has renewed.
public record ExpireLease(long id, long term) implements Command {}
