package io.leme.store.command;

/// Creates a token for a user whose password was verified at `authRevision`. It fails if users or
/// roles have changed since then. The token consists of `tokenPrefix`, a dot and the index of the
/// log entry.
public record Login(String user, long authRevision, String tokenPrefix) implements Command {}
