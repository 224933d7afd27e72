package io.leme.store.service;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.CallerIdentity;
import io.leme.store.auth.SimpleTokenProvider;
import io.leme.store.auth.TokenProvider;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Determines the user of a request by its token or its certificate.
public final class CallerAuthenticator {
    private final Supplier<AuthState> state;
    private final TokenProvider tokens;
    private final Lag lag;
    private final Caller nobody;

    /// Lets a call wait until this member has applied the login that issued its token.
    ///
    /// @param appliedIndex the last applied index
    /// @param patience the longest wait
    /// @param hop continues calls that have waited
    public record Lag(LongSupplier appliedIndex, Duration patience, Executor hop) {}

    public CallerAuthenticator(Supplier<AuthState> state, TokenProvider tokens, Lag lag) {
        this.state = state;
        this.tokens = tokens;
        this.lag = lag;
        this.nobody = new Caller(state, CallerIdentity.ANONYMOUS);
    }

    /// Without authentication, requests need no user.
    public boolean isAuthOn() {
        return state.get().enabled();
    }

    /// An unauthenticated caller.
    public Caller nobody() {
        return nobody;
    }

    /// Waits until the login of a token is applied here. The reply to a login is sent when one
    /// member has applied it, and the next call may reach another member.
    ///
    /// Never fails. Completes at once when waiting is useless: the token is known here, or this
    /// member has applied its login and does not know it. Otherwise completes when the token
    /// becomes known or the time is up.
    public CompletableFuture<Void> caughtUp(Optional<String> token) {
        OptionalLong login = token.map(SimpleTokenProvider::entryOf).orElseGet(OptionalLong::empty);
        // The last applied entry may not have reported its logins yet.
        if (login.isEmpty() || login.getAsLong() < lag.appliedIndex.getAsLong()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> known = tokens.await(token.orElseThrow(), lag.patience);
        return known.isDone() ? known : known.thenRunAsync(() -> {}, lag.hop);
    }

    /// Returns the user of the token; without a token that of the certificate; without both an
    /// unauthenticated caller.
    public Caller find(Optional<String> token, Optional<String> commonName) {
        // Read before the rest: after a concurrent change this identity is outdated, and not
        // falsely up to date.
        long revision = state.get().revision();
        if (token.isPresent()) {
            return tokens.identify(token.get(), revision)
                    .map(identity -> new Caller(state, identity))
                    .orElseThrow(() -> new StoreErrorException(StoreError.INVALID_AUTH_TOKEN));
        }
        return commonName
                .map(name -> new Caller(state, new CallerIdentity(name, revision)))
                .orElse(nobody);
    }
}
