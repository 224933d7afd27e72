package io.leme.store.auth;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Keeps the tokens of logins in memory (etcd: simple tokens). Each use extends the life of a
/// token. There are at most [#MAX_TOKENS]; beyond that the least recently used one is dropped.
///
/// A token ends in a dot and the index of the log entry of its login, like etcd's simple tokens. So
/// a member that has not applied that entry yet can tell an upcoming login from a forged token.
///
/// Threads: changed by the apply thread, read by any; one lock, held only briefly.
public final class SimpleTokenProvider implements TokenProvider {
    private static final int MAX_TOKENS = 100_000;

    /// Every number with this many digits fits into 64 bits.
    private static final int MAX_INDEX_DIGITS = 18;

    /// Longer than any token that is issued. Bounds what a call holds while its login is awaited.
    private static final int MAX_TOKEN_LENGTH = 64;

    private final Ticker ticker;
    private final long timeToLiveNanos;
    private final Map<String, Login> logins = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<String, CompletableFuture<Void>> awaitedTokens = new HashMap<>();

    private record Login(String user, long lastUsedNanos) {}

    public SimpleTokenProvider(Ticker ticker, Duration timeToLive) {
        this.ticker = ticker;
        this.timeToLiveNanos = timeToLive.toNanos();
    }

    public static String token(String prefix, long entryIndex) {
        return prefix + "." + entryIndex;
    }

    /// The index of the log entry in a token, or nothing if there is none. Called for every request
    /// with a token, also for malformed ones, so it does not throw.
    public static OptionalLong entryOf(String token) {
        int first = token.lastIndexOf('.') + 1;
        int digits = token.length() - first;
        if (digits == 0 || digits > MAX_INDEX_DIGITS || token.length() > MAX_TOKEN_LENGTH) {
            return OptionalLong.empty();
        }
        long index = 0;
        for (int i = first; i < token.length(); i++) {
            char digit = token.charAt(i);
            if (digit < '0' || digit > '9') {
                return OptionalLong.empty();
            }
            index = 10 * index + (digit - '0');
        }
        return OptionalLong.of(index);
    }

    public void add(String token, String user) {
        CompletableFuture<Void> awaited;
        synchronized (this) {
            evict();
            logins.put(token, new Login(user, ticker.nanos()));
            awaited = awaitedTokens.remove(token);
        }
        if (awaited != null) {
            awaited.complete(null);
        }
    }

    /// Completes when the token is known, and at the latest after `timeout`. It never fails. At
    /// most [#MAX_TOKENS] tokens can be awaited at a time: the future for any other completes at
    /// once.
    ///
    /// The future completes on the apply thread or on a timer's, so callers must continue on a
    /// thread of their own.
    @Override
    public synchronized CompletableFuture<Void> await(String token, Duration timeout) {
        if (logins.containsKey(token)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> awaited = awaitedTokens.get(token);
        if (awaited == null) {
            if (awaitedTokens.size() >= MAX_TOKENS) {
                return CompletableFuture.completedFuture(null);
            }
            awaited = new CompletableFuture<>();
            awaitedTokens.put(token, awaited);
            var _ =
                    awaited.completeOnTimeout(null, timeout.toNanos(), TimeUnit.NANOSECONDS)
                            .thenRun(() -> stopAwaiting(token));
        }
        return awaited.copy();
    }

    private synchronized void stopAwaiting(String token) {
        awaitedTokens.remove(token);
    }

    /// A login stays valid when users or roles change, so it has the current auth revision.
    @Override
    public Optional<CallerIdentity> identify(String token, long authRevision) {
        return user(token).map(user -> new CallerIdentity(user, authRevision));
    }

    /// The user of a token, whose life is extended.
    public synchronized Optional<String> user(String token) {
        Login login = logins.get(token);
        if (login == null) {
            return Optional.empty();
        }
        if (ticker.nanos() - login.lastUsedNanos > timeToLiveNanos) {
            logins.remove(token);
            return Optional.empty();
        }
        logins.put(token, new Login(login.user, ticker.nanos()));
        return Optional.of(login.user);
    }

    /// Revokes all tokens of a user.
    public synchronized void revoke(String user) {
        logins.values().removeIf(login -> login.user.equals(user));
    }

    public synchronized void revokeAll() {
        logins.clear();
    }

    private void evict() {
        var eldest = logins.entrySet().iterator();
        while (eldest.hasNext()) {
            Login login = eldest.next().getValue();
            boolean isFull = logins.size() >= MAX_TOKENS;
            if (!isFull && ticker.nanos() - login.lastUsedNanos <= timeToLiveNanos) {
                return;
            }
            eldest.remove();
        }
    }
}
