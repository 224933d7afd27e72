package io.leme.store.follow;

import io.grpc.StatusRuntimeException;
import io.leme.store.auth.AuthRole;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthUser;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.RolePermission;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthRoleGetRequest;
import io.leme.wire.rpc.AuthRoleListRequest;
import io.leme.wire.rpc.AuthStatusResponse;
import io.leme.wire.rpc.AuthUserGetRequest;
import io.leme.wire.rpc.AuthUserListRequest;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The users and roles of the source as its Auth service tells them, which is without passwords but
/// far quicker than a snapshot.
///
/// @param copied the standby's own, of an earlier auth revision
/// @param current has the password hashes of `copied`, and none for a new user
record SourceRights(AuthState copied, AuthState current) {
    /// Each one costs etcd a log entry.
    private static final int MAX_NAMES = 2000;

    private static final int MAX_ATTEMPTS = 5;

    /// Enabling authentication is the one change that keeps the auth revision.
    static boolean isCopied(AuthStatusResponse status, AuthState own) {
        return own.revision() == status.getAuthRevision() && own.enabled() == status.getEnabled();
    }

    /// Those of `status` or later ones. Empty if there are too many, or if they keep changing.
    static Optional<SourceRights> read(
            Replica replica, SourceMember source, AuthStatusResponse status) {
        AuthStatusResponse before = status;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<SourceRights> rights = readOnce(replica, source, before);
            AuthStatusResponse after = source.authStatus();
            if (isSame(before, after)) {
                return rights;
            }
            before = after;
        }
        return Optional.empty();
    }

    static boolean isSame(AuthStatusResponse first, AuthStatusResponse second) {
        return first.getAuthRevision() == second.getAuthRevision()
                && first.getEnabled() == second.getEnabled();
    }

    private static Optional<SourceRights> readOnce(
            Replica replica, SourceMember source, AuthStatusResponse status) {
        AuthState own = replica.parts.state().auth();
        List<String> userNames =
                source.read(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance())
                        .getUsersList();
        List<String> roleNames =
                source.read(AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance())
                        .getRolesList();
        if (userNames.size() + roleNames.size() > MAX_NAMES) {
            return Optional.empty();
        }
        var users = new TreeMap<String, AuthUser>();
        var roles = new TreeMap<String, AuthRole>();
        try {
            ConcurrentCalls.map(replica, userNames, name -> user(source, name, own))
                    .forEach(user -> users.put(user.name(), user));
            ConcurrentCalls.map(replica, roleNames, name -> role(source, name, own))
                    .forEach(role -> roles.put(role.name(), role));
        } catch (StatusRuntimeException failure) {
            if (SourceMember.is(failure, StoreError.USER_NOT_FOUND, StoreError.ROLE_NOT_FOUND)) {
                return Optional.empty();
            }
            throw failure;
        }
        var current = new AuthState(status.getEnabled(), status.getAuthRevision(), users, roles);
        return Optional.of(new SourceRights(own, current));
    }

    private static AuthUser user(SourceMember source, String name, AuthState own) {
        var request = AuthUserGetRequest.newBuilder().setName(name).build();
        AuthUser known = own.users().get(name);
        return new AuthUser(
                name,
                known == null ? "" : known.hash(),
                new TreeSet<>(source.read(AuthGrpc.getUserGetMethod(), request).getRolesList()));
    }

    /// The role root is listed with all permissions, whichever are stored.
    private static AuthRole role(SourceMember source, String name, AuthState own) {
        if (name.equals(AuthState.ROOT)) {
            return own.roles().getOrDefault(name, new AuthRole(name, List.of()));
        }
        var request = AuthRoleGetRequest.newBuilder().setRole(name).build();
        return new AuthRole(
                name,
                source.read(AuthGrpc.getRoleGetMethod(), request).getPermList().stream()
                        .map(RequestConverter::permission)
                        .toList());
    }

    /// Whether `current` is all that a snapshot would tell.
    boolean isComplete() {
        return keepsPasswords() && copied.users().keySet().containsAll(current.users().keySet());
    }

    /// Each change adds one to the auth revision. If the visible differences need all of these
    /// changes, none is left for a password.
    boolean keepsPasswords() {
        long changes = copied.enabled() && !current.enabled() ? 1 : 0;
        changes +=
                differing(copied.users().keySet(), current.users().keySet())
                        + differing(copied.roles().keySet(), current.roles().keySet());
        boolean revoked = false;
        for (AuthUser user : current.users().values()) {
            AuthUser old = copied.users().get(user.name());
            Set<String> before = old == null ? Set.of() : old.roles();
            changes += missing(user.roles(), before);
            revoked |=
                    before.stream()
                            .anyMatch(role -> !user.roles().contains(role) && !isDeleted(role));
        }
        for (AuthRole role : current.roles().values()) {
            AuthRole old = copied.roles().get(role.name());
            List<RolePermission> before = old == null ? List.of() : old.permissions();
            changes += missing(role.permissions(), before);
            revoked |= missing(ranges(before), ranges(role.permissions())) > 0;
        }
        // All revocations count as one, because deleting and adding a user makes any number of
        // them in two changes, and sets a password.
        return changes + (revoked ? 1 : 0) == current.revision() - copied.revision();
    }

    private boolean isDeleted(String role) {
        return copied.roles().containsKey(role) && !current.roles().containsKey(role);
    }

    private static List<KeyInterval> ranges(List<RolePermission> permissions) {
        return permissions.stream().map(RolePermission::range).toList();
    }

    private static long differing(Set<String> left, Set<String> right) {
        return missing(left, right) + missing(right, left);
    }

    private static <T> long missing(Collection<T> items, Collection<T> from) {
        return items.stream().filter(item -> !from.contains(item)).count();
    }
}
