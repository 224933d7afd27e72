package io.leme.store.service;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.CallerIdentity;
import io.leme.store.auth.KeyAccessCheck;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.command.RolePermission.Kind;
import io.leme.store.command.Transaction;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import java.util.List;
import java.util.function.Supplier;

/// The user who sent a request, with checks of the permissions that are valid at the moment of a
/// read.
///
/// Every `require` method throws [StoreErrorException] when a permission is missing, and does
/// nothing while authentication is disabled.
public final class Caller {
    private final Supplier<AuthState> auth;
    private final CallerIdentity identity;

    Caller(Supplier<AuthState> auth, CallerIdentity identity) {
        this.auth = auth;
        this.identity = identity;
    }

    public CallerIdentity identity() {
        return identity;
    }

    /// The users and roles by which this caller is checked.
    public AuthState rights() {
        return auth.get();
    }

    /// The same user under later rights. A token that is outdated already stays so.
    public Caller under(AuthState later) {
        boolean valid = identity.authRevision() >= rights().revision();
        return new Caller(
                () -> later,
                valid ? new CallerIdentity(identity.user(), later.revision()) : identity);
    }

    public void requireRead(Range range) {
        requireRead(range.range());
        requireKnownRevision();
    }

    public void requireRead(KeyInterval range) {
        StoreErrorException.throwIfPresent(auth.get().refusal(identity, Kind.READ, range));
    }

    public void requireRead(Transaction txn) {
        AuthState state = auth.get();
        if (state.enabled()) {
            StoreErrorException.throwIfPresent(
                    new KeyAccessCheck(state, identity, lease -> List.of()).refusal(txn));
            requireKnownRevision();
        }
    }

    /// A signed token may be newer than the permissions that this member has applied, which may
    /// have been revoked since. etcd refuses its reads too.
    private void requireKnownRevision() {
        AuthState state = auth.get();
        if (state.enabled() && identity.authRevision() > state.revision()) {
            throw new StoreErrorException(StoreError.AUTH_OLD_REVISION);
        }
    }

    /// Required to see the keys of leases.
    public void requireReadOfLeases(ReadView view, List<Long> leases) {
        if (isRoot()) {
            return;
        }
        for (long lease : leases) {
            for (Bytes key : view.leaseKeys(lease)) {
                requireRead(KeyInterval.single(key));
            }
        }
    }

    /// Required to renew a lease, because its keys depend on it.
    void requireWriteOfLease(ReadView view, long lease) {
        for (Bytes key : view.leaseKeys(lease)) {
            StoreErrorException.throwIfPresent(
                    auth.get().refusal(identity, Kind.WRITE, KeyInterval.single(key)));
        }
    }

    /// True for everybody while authentication is disabled.
    boolean isRoot() {
        return auth.get().refusalToAdminister(identity).isEmpty();
    }

    public void requireRoot() {
        StoreErrorException.throwIfPresent(auth.get().refusalToAdminister(identity));
    }

    /// Requires an authenticated user.
    public void requireUser() {
        StoreErrorException.throwIfPresent(auth.get().refusalOfAnonymous(identity));
    }

    /// Requires root, or the user of this name.
    void requireRootOr(String user) {
        if (!identity.user().equals(user)) {
            requireRoot();
        }
    }
}
