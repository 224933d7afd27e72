package io.leme.store.rpc.dump;

import static io.leme.store.rpc.convert.ResponseConverter.byteString;

import io.leme.store.command.AuthChange;
import io.leme.store.rpc.convert.ResponseConverter;
import io.leme.store.rpc.dump.LoggedRequest.Etcd;
import io.leme.wire.rpc.AuthDisableRequest;
import io.leme.wire.rpc.AuthEnableRequest;
import io.leme.wire.rpc.AuthRoleAddRequest;
import io.leme.wire.rpc.AuthRoleDeleteRequest;
import io.leme.wire.rpc.AuthRoleGrantPermissionRequest;
import io.leme.wire.rpc.AuthRoleRevokePermissionRequest;
import io.leme.wire.rpc.AuthUserAddRequest;
import io.leme.wire.rpc.AuthUserChangePasswordRequest;
import io.leme.wire.rpc.AuthUserDeleteRequest;
import io.leme.wire.rpc.AuthUserGrantRoleRequest;
import io.leme.wire.rpc.AuthUserRevokeRoleRequest;

/// Converts changes of users and roles to etcd's requests, without the hashes of passwords.
final class LoggedAuthRequests {
    private LoggedAuthRequests() {}

    static LoggedRequest of(AuthChange change) {
        return switch (change) {
            case AuthChange.Enable _ -> new Etcd("auth_enable", AuthEnableRequest.newBuilder());
            case AuthChange.Disable _ -> new Etcd("auth_disable", AuthDisableRequest.newBuilder());
            case AuthChange.AddUser add -> new Etcd("auth_user_add", user(add));
            case AuthChange.DeleteUser(String name) ->
                    new Etcd("auth_user_delete", AuthUserDeleteRequest.newBuilder().setName(name));
            case AuthChange.ChangePassword(String name, _) ->
                    new Etcd(
                            "auth_user_change_password",
                            AuthUserChangePasswordRequest.newBuilder().setName(name));
            case AuthChange.GrantRole(String user, String role) ->
                    new Etcd(
                            "auth_user_grant_role",
                            AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role));
            case AuthChange.RevokeRole(String user, String role) ->
                    new Etcd(
                            "auth_user_revoke_role",
                            AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(role));
            case AuthChange.AddRole(String name) ->
                    new Etcd("auth_role_add", AuthRoleAddRequest.newBuilder().setName(name));
            case AuthChange.DeleteRole(String name) ->
                    new Etcd("auth_role_delete", AuthRoleDeleteRequest.newBuilder().setRole(name));
            case AuthChange.GrantPermission grant ->
                    new Etcd("auth_role_grant_permission", grant(grant));
            case AuthChange.RevokePermission revoke ->
                    new Etcd("auth_role_revoke_permission", revoke(revoke));
        };
    }

    private static AuthUserAddRequest user(AuthChange.AddUser add) {
        var request = AuthUserAddRequest.newBuilder().setName(add.name());
        if (add.hash().isEmpty()) {
            request.getOptionsBuilder().setNoPassword(true);
        }
        return request.build();
    }

    private static AuthRoleGrantPermissionRequest grant(AuthChange.GrantPermission grant) {
        return AuthRoleGrantPermissionRequest.newBuilder()
                .setName(grant.role())
                .setPerm(ResponseConverter.permission(grant.permission()))
                .build();
    }

    private static AuthRoleRevokePermissionRequest revoke(AuthChange.RevokePermission revoke) {
        return AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(revoke.role())
                .setKey(byteString(revoke.range().from()))
                .setRangeEnd(byteString(revoke.range().end()))
                .build();
    }
}
