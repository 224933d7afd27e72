package io.leme.store.service;

import io.leme.store.auth.AuthRole;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthUser;
import io.leme.store.auth.JwtTokenProvider;
import io.leme.store.auth.Passwords;
import io.leme.store.command.AuthChange;
import io.leme.store.command.Login;
import io.leme.store.command.Result;
import io.leme.store.consensus.Proposer;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Manages users and roles, and authenticates users (etcd: the Auth service).
///
/// Passwords are hashed and compared on a queue of their own, because that is slow, and anybody who
/// knows the name of a user can request it. Only hashes enter the log. A login is replicated, so
/// that its token is valid on every member, unless the token is a signed one.
public final class UsersAndRoles {
    private static final int TOKEN_LETTERS = 16;

    /// A password is compared again if users have changed meanwhile, up to this many times.
    private static final int MOST_ATTEMPTS = 10;

    private final Supplier<AuthState> state;
    private final Supplier<Proposer> proposers;
    private final ReadIndex readIndex;
    private final Secrets secrets;

    /// Creates password hashes and tokens. `hashing` is the queue for passwords. Without an
    /// `issuer`, tokens are random texts that all members keep.
    public record Secrets(
            Passwords passwords,
            RandomGenerator random,
            BoundedExecutor hashing,
            Optional<JwtTokenProvider> issuer) {}

    /// @param proposers returns a proposer for the current caller
    public UsersAndRoles(
            Supplier<AuthState> state,
            Supplier<Proposer> proposers,
            ReadIndex readIndex,
            Secrets secrets) {
        this.state = state;
        this.proposers = proposers;
        this.readIndex = readIndex;
        this.secrets = secrets;
    }

    public CompletableFuture<Result> change(AuthChange change) {
        return proposers.get().propose(change);
    }

    /// Changes a user by a password or its hash. A `hash` that is not empty is used as it is.
    /// Passwords are hashed only when the caller is root, because that is expensive, and the state
    /// machine refuses the changes of others anyway.
    public CompletableFuture<Result> changeWithPassword(
            Caller caller, String password, String hash, Function<String, AuthChange> change) {
        if (!hash.isEmpty()) {
            return change(change.apply(hash));
        }
        if (password.getBytes(StandardCharsets.UTF_8).length > Passwords.MAX_PASSWORD_BYTES) {
            return StoreError.PASSWORD_TOO_LONG.failedFuture();
        }
        Proposer bound = proposers.get();
        return readIndex
                .await()
                .thenCompose(passed -> {
                    caller.requireRoot();
                    return secrets.hashing.submit(() -> secrets.passwords.hash(password));
                })
                .thenCompose(hashed -> bound.propose(change.apply(hashed)));
    }

    /// Returns a token for a user name and a password.
    public CompletableFuture<String> authenticate(String name, String password) {
        if (secrets.issuer.isPresent()) {
            JwtTokenProvider issuer = secrets.issuer.get();
            return readIndex
                    .await()
                    .thenCompose(passed ->
                            secrets.hashing.submit(
                                    () -> issuer.issue(name, checkedAt(name, password))));
        }
        return readIndex.await().thenCompose(passed -> authenticate(name, password, MOST_ATTEMPTS));
    }

    private CompletableFuture<String> authenticate(String name, String password, int attempts) {
        return secrets.hashing
                .submit(() -> checkedAt(name, password))
                .thenCompose(revision ->
                        proposers.get().propose(new Login(name, revision, tokenPrefix())))
                .thenApply(result -> ((Result.LoggedIn) result).token())
                .exceptionallyCompose(failure ->
                        attempts > 1 && isOld(failure)
                                ? authenticate(name, password, attempts - 1)
                                : CompletableFuture.failedFuture(failure));
    }

    /// Checks the password, and returns the revision of users and roles at which it was valid.
    private long checkedAt(String name, String password) {
        AuthState known = state.get();
        if (!known.enabled()) {
            throw new StoreErrorException(StoreError.AUTH_NOT_ENABLED);
        }
        AuthUser user = known.users().get(name);
        if (user == null) {
            throw new StoreErrorException(StoreError.AUTH_FAILED);
        }
        if (user.hash().isEmpty()) {
            throw new StoreErrorException(StoreError.PASSWORD_OF_PASSWORDLESS);
        }
        if (!Passwords.matches(user.hash(), password)) {
            throw new StoreErrorException(StoreError.AUTH_FAILED);
        }
        return known.revision();
    }

    /// For every caller, as in etcd 3.7, so that a client can ask whether it has to log in.
    public CompletableFuture<AuthState> status() {
        return read(known -> known);
    }

    public CompletableFuture<AuthUser> user(Caller caller, String name) {
        return read(known -> {
            caller.requireRootOr(name);
            return known.user(name);
        });
    }

    /// Root may read every role, and other users their own.
    public CompletableFuture<AuthRole> role(Caller caller, String name) {
        return read(known -> {
            AuthUser self = known.users().get(caller.identity().user());
            if (self == null || !self.roles().contains(name)) {
                caller.requireRoot();
            }
            return known.role(name);
        });
    }

    public CompletableFuture<List<String>> users(Caller caller) {
        return read(known -> {
            caller.requireRoot();
            return List.copyOf(known.users().keySet());
        });
    }

    public CompletableFuture<List<String>> roles(Caller caller) {
        return read(known -> {
            caller.requireRoot();
            return List.copyOf(known.roles().keySet());
        });
    }

    private <A> CompletableFuture<A> read(Function<AuthState, A> reading) {
        return readIndex.await().thenApply(passed -> reading.apply(state.get()));
    }

    private String tokenPrefix() {
        StringBuilder letters = new StringBuilder(TOKEN_LETTERS);
        for (int i = 0; i < TOKEN_LETTERS; i++) {
            int letter = secrets.random.nextInt(52);
            letters.append((char) (letter < 26 ? 'a' + letter : 'A' + letter - 26));
        }
        return letters.toString();
    }

    private static boolean isOld(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return cause instanceof StoreErrorException refused
                && refused.error() == StoreError.AUTH_OLD_REVISION;
    }
}
