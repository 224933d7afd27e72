package io.leme.store.consensus;

/// Ends this member at once because it can no longer be trusted. In production the process exits
/// without running anything else; no acknowledged write is lost by that.
@FunctionalInterface
public interface FatalErrorHandler {
    /// May be called more than once and from any thread.
    void halt(String reason, Throwable cause);
}
