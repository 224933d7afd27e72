package io.leme.store.command;

import io.leme.store.base.KeyInterval;

/// A change of users, roles or permissions (etcd: Auth service).
public sealed interface AuthChange extends Command {
    /// Enables authentication: permissions are checked from now on.
    record Enable() implements AuthChange {}

    /// Disables authentication: every caller may do everything.
    record Disable() implements AuthChange {}

    /// @param hash a bcrypt hash; empty for a user without a password, who can authenticate only
    ///   with a client certificate
    record AddUser(String name, String hash) implements AuthChange {}

    /// Also revokes the user's tokens.
    record DeleteUser(String name) implements AuthChange {}

    /// Also revokes the user's tokens.
    record ChangePassword(String name, String hash) implements AuthChange {}

    record GrantRole(String user, String role) implements AuthChange {}

    record RevokeRole(String user, String role) implements AuthChange {}

    record AddRole(String name) implements AuthChange {}

    /// Also revokes the role from all users.
    record DeleteRole(String name) implements AuthChange {}

    /// Replaces the role's permission for exactly the same range, if there is one.
    record GrantPermission(String role, RolePermission permission) implements AuthChange {}

    record RevokePermission(String role, KeyInterval range) implements AuthChange {}
}
