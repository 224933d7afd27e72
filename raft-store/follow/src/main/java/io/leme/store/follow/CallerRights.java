package io.leme.store.follow;

import io.grpc.StatusRuntimeException;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthUser;
import io.leme.store.auth.Passwords;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import io.leme.wire.rpc.AuthStatusResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds what a caller may do at the source right now, before the standby acts there with its own
/// credentials. Its methods block and throw like those of [CallRouter].
final class CallerRights {
    /// The longest time for which a source is assumed to still have no users.
    private static final Duration USERS_INTERVAL = Duration.ofSeconds(1);

    private final Replica replica;
    private final CallRouter router;
    private final SharedBarrier asking;
    private volatile long askedNanos;
    private volatile Reading latest =
            new Reading(AuthStatusResponse.getDefaultInstance(), Optional.empty(), _ -> false);

    /// The connection on which the source has last been asked for its single writer.
    private volatile @Nullable SourceMember writerChecked;

    /// @param rights only while the copy lacks them
    /// @param keepsPassword whether the copied password of a user is known to be valid
    private record Reading(
            AuthStatusResponse status,
            Optional<AuthState> rights,
            Predicate<String> keepsPassword) {}

    CallerRights(Replica replica, CallRouter router, Executor threads) {
        this.replica = replica;
        this.router = router;
        this.asking = new SharedBarrier(this::ask, threads);
        this.askedNanos = replica.nanos() - USERS_INTERVAL.toNanos();
    }

    /// Waits until the users, and the keys of leases, are as recent here as at the source.
    void awaitCopy() {
        Waits.result(asking.await());
        awaitCopy(latest.status);
    }

    /// The caller of the current call. It waits for a snapshot only if its password may have
    /// changed.
    Caller current(CallerAuthenticator callers) {
        // First, so that a stranger adds nothing to the source's log.
        CallerCredentials.caller(callers).requireUser();
        if (mayHaveUsers()) {
            Waits.result(asking.await());
            Reading now = latest;
            if (!isCopied(now.status) && now.rights.isPresent()) {
                Caller caller = CallerCredentials.caller(callers);
                String user = caller.identity().user();
                if (!now.rights.get().enabled()
                        || (!user.isEmpty()
                                && (!CallerCredentials.hasToken()
                                        || now.keepsPassword.test(user)))) {
                    return caller.under(now.rights.get());
                }
            }
            awaitCopy(now.status);
        }
        return CallerCredentials.caller(callers);
    }

    /// The standby has the certificate of the source's single writer, so it has to admit the same
    /// one.
    void requireSameWriter(SourceMember source) {
        if (replica.settings.certificate().isEmpty() || source.equals(writerChecked)) {
            return;
        }
        String writer;
        try {
            writer = source.followStatus().getWriterIdentity();
        } catch (StatusRuntimeException failure) {
            throw new StoreErrorException(StoreError.SOURCE_UNAVAILABLE);
        }
        if (!writer.isEmpty()
                && !replica.parts
                        .settings()
                        .member()
                        .security()
                        .writerIdentity()
                        .equals(Optional.of(writer))) {
            throw new StoreErrorException(StoreError.SOURCE_HAS_WRITER);
        }
        writerChecked = source;
    }

    /// Asking costs etcd a log entry, so a source without users is asked only once a second, and
    /// not at all by a standby without credentials, which it would refuse by itself.
    private boolean mayHaveUsers() {
        return replica.parts.state().auth().hasUsers()
                || !isCopied(latest.status)
                || replica.settings.login().isPresent()
                || (replica.settings.certificate().isPresent()
                        && replica.since(askedNanos).compareTo(USERS_INTERVAL) >= 0);
    }

    private void ask() {
        long startNanos = replica.nanos();
        router.read(this::read, reading -> reading.status.getHeader())
                .ifPresent(reading -> latest = reading);
        askedNanos = startNanos;
    }

    private Reading read(SourceMember source) {
        AuthStatusResponse status = source.authStatus();
        Reading before = latest;
        if (isCopied(status)) {
            return new Reading(status, Optional.empty(), _ -> false);
        }
        if (SourceRights.isSame(status, before.status)) {
            return new Reading(status, before.rights, before.keepsPassword);
        }
        Optional<SourceRights> rights = SourceRights.read(replica, source, status);
        return new Reading(
                status,
                rights.map(SourceRights::current),
                rights.map(found -> keptPasswords(found, source)).orElse(_ -> false));
    }

    /// The standby's own password is valid as long as the source takes it.
    private Predicate<String> keptPasswords(SourceRights rights, SourceMember source) {
        if (rights.keepsPasswords()) {
            return rights.current().users()::containsKey;
        }
        source.header();
        return replica.settings
                .login()
                .filter(login -> {
                    AuthUser user = rights.copied().users().get(login.user());
                    return user != null && Passwords.matches(user.hash(), login.password());
                })
                .<Predicate<String>>map(login -> login.user()::equals)
                .orElse(_ -> false);
    }

    private void awaitCopy(AuthStatusResponse status) {
        if (!replica.entries.until(() -> isCopied(status), Replica.TIMEOUT)) {
            throw new StoreErrorException(StoreError.SOURCE_UNAVAILABLE);
        }
    }

    /// Also true if the copy has a later change.
    private boolean isCopied(AuthStatusResponse status) {
        AuthState own = replica.parts.state().auth();
        return !replica.state().isFollower()
                || own.revision() > status.getAuthRevision()
                || (own.revision() == status.getAuthRevision()
                        && (own.enabled() || !status.getEnabled()));
    }
}
