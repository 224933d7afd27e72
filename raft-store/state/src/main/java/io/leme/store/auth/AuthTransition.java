package io.leme.store.auth;

import static io.leme.store.auth.AuthState.ROOT;

import io.leme.store.base.KeyInterval;
import io.leme.store.command.AuthChange;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Applies one change to an [AuthState], with etcd's checks in etcd's order.
final class AuthTransition {
    private final AuthState before;
    private final NavigableMap<String, AuthUser> users;
    private final NavigableMap<String, AuthRole> roles;

    AuthTransition(AuthState before) {
        this.before = before;
        this.users = new TreeMap<>(before.users());
        this.roles = new TreeMap<>(before.roles());
    }

    AuthState run(AuthChange change) {
        return switch (change) {
            case AuthChange.Enable() -> enable();
            case AuthChange.Disable() -> before.enabled() ? next(false) : before;
            case AuthChange.AddUser(String name, String hash) -> addUser(name, hash);
            case AuthChange.DeleteUser(String name) -> deleteUser(name);
            case AuthChange.ChangePassword(String name, String hash) -> changePassword(name, hash);
            case AuthChange.GrantRole(String user, String role) -> grantRole(user, role);
            case AuthChange.RevokeRole(String user, String role) -> revokeRole(user, role);
            case AuthChange.AddRole(String name) -> addRole(name);
            case AuthChange.DeleteRole(String name) -> deleteRole(name);
            case AuthChange.GrantPermission grant -> grantPermission(grant);
            case AuthChange.RevokePermission(String role, KeyInterval range) -> {
                roles.put(
                        role,
                        before.role(role)
                                .without(range)
                                .orElseThrow(() -> refused(StoreError.PERMISSION_NOT_GRANTED)));
                yield next(before.enabled());
            }
        };
    }

    /// As in etcd, enabling does not increase the auth revision.
    private AuthState enable() {
        if (before.enabled()) {
            return before;
        }
        AuthUser root = users.get(ROOT);
        if (root == null) {
            throw refused(StoreError.ROOT_USER_MISSING);
        }
        refuseIf(!root.isRoot(), StoreError.ROOT_ROLE_MISSING);
        return new AuthState(true, before.revision(), users, roles);
    }

    private AuthState addUser(String name, String hash) {
        refuseIf(name.isEmpty(), StoreError.USER_EMPTY);
        refuseIf(users.containsKey(name), StoreError.USER_EXISTS);
        users.put(name, new AuthUser(name, hash, new TreeSet<>()));
        return next(before.enabled());
    }

    /// A user that was created without a password cannot get one.
    private AuthState changePassword(String name, String hash) {
        AuthUser user = before.user(name);
        users.put(name, user.hash().isEmpty() ? user : user.withHash(hash));
        return next(before.enabled());
    }

    private AuthState deleteUser(String name) {
        refuseIf(before.enabled() && name.equals(ROOT), StoreError.INVALID_AUTH_MANAGEMENT);
        before.user(name);
        users.remove(name);
        return next(before.enabled());
    }

    /// The role root can be granted without having been added. Granting a role again changes
    /// nothing.
    private AuthState grantRole(String name, String role) {
        AuthUser user = before.user(name);
        if (!role.equals(ROOT)) {
            before.role(role);
        }
        if (user.roles().contains(role)) {
            return before;
        }
        users.put(name, user.with(role));
        return next(before.enabled());
    }

    private AuthState revokeRole(String name, String role) {
        refuseIf(
                before.enabled() && name.equals(ROOT) && role.equals(ROOT),
                StoreError.INVALID_AUTH_MANAGEMENT);
        AuthUser user = before.user(name);
        refuseIf(!user.roles().contains(role), StoreError.ROLE_NOT_GRANTED);
        users.put(name, user.without(role));
        return next(before.enabled());
    }

    private AuthState addRole(String name) {
        refuseIf(name.isEmpty(), StoreError.ROLE_EMPTY);
        refuseIf(roles.containsKey(name), StoreError.ROLE_EXISTS);
        roles.put(name, new AuthRole(name, List.of()));
        return next(before.enabled());
    }

    private AuthState deleteRole(String name) {
        refuseIf(before.enabled() && name.equals(ROOT), StoreError.INVALID_AUTH_MANAGEMENT);
        before.role(name);
        roles.remove(name);
        users.replaceAll((userName, user) -> user.without(name));
        return next(before.enabled());
    }

    private AuthState grantPermission(AuthChange.GrantPermission grant) {
        KeyInterval range = grant.permission().range();
        refuseIf(range.from().isEmpty() || range.isEmpty(), StoreError.INVALID_AUTH_MANAGEMENT);
        AuthRole role = before.role(grant.role());
        roles.put(grant.role(), role.with(grant.permission()));
        return next(before.enabled());
    }

    private AuthState next(boolean enabled) {
        return new AuthState(enabled, before.revision() + 1, users, roles);
    }

    private static void refuseIf(boolean condition, StoreError error) {
        if (condition) {
            throw refused(error);
        }
    }

    private static StoreErrorException refused(StoreError error) {
        return new StoreErrorException(error);
    }
}
