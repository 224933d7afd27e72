package io.leme.store.auth;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Identifies the users of tokens (etcd: TokenProvider).
public interface TokenProvider {
    /// The user of a token; empty if the token is invalid or has expired.
    ///
    /// @param authRevision the current auth revision
    Optional<CallerIdentity> identify(String token, long authRevision);

    /// Completes when the token is known, and at the latest after `timeout`. It never fails.
    default CompletableFuture<Void> await(String token, Duration timeout) {
        return CompletableFuture.completedFuture(null);
    }
}
