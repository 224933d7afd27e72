package io.leme.client.grpc;

import io.leme.client.auth.Auth;
import io.leme.client.auth.Permission;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.grpc.convert.PermissionConverter;
import io.leme.client.kv.KeyRange;
import io.leme.wire.auth.UserAddOptions;
import io.leme.wire.rpc.AuthDisableRequest;
import io.leme.wire.rpc.AuthEnableRequest;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthRoleAddRequest;
import io.leme.wire.rpc.AuthRoleDeleteRequest;
import io.leme.wire.rpc.AuthRoleGetRequest;
import io.leme.wire.rpc.AuthRoleGrantPermissionRequest;
import io.leme.wire.rpc.AuthRoleListRequest;
import io.leme.wire.rpc.AuthStatusRequest;
import io.leme.wire.rpc.AuthUserAddRequest;
import io.leme.wire.rpc.AuthUserChangePasswordRequest;
import io.leme.wire.rpc.AuthUserDeleteRequest;
import io.leme.wire.rpc.AuthUserGetRequest;
import io.leme.wire.rpc.AuthUserGrantRoleRequest;
import io.leme.wire.rpc.AuthUserListRequest;
import io.leme.wire.rpc.AuthUserRevokeRoleRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Implements [Auth] on etcd's Auth service.
public record GrpcAuth(UnaryCalls calls) implements Auth {

    @Override
    public CompletableFuture<Void> enableAsync() {
        return calls.write(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    }

    @Override
    public CompletableFuture<Void> disableAsync() {
        return calls.write(
                AuthGrpc.getAuthDisableMethod(), AuthDisableRequest.getDefaultInstance());
    }

    @Override
    public CompletableFuture<Boolean> enabledAsync() {
        return calls.read(
                AuthGrpc.getAuthStatusMethod(),
                AuthStatusRequest.getDefaultInstance(),
                response -> response.getEnabled());
    }

    @Override
    public CompletableFuture<List<String>> usersAsync() {
        return calls.read(
                AuthGrpc.getUserListMethod(),
                AuthUserListRequest.getDefaultInstance(),
                response -> List.copyOf(response.getUsersList()));
    }

    @Override
    public CompletableFuture<Void> addUserAsync(String user, String password) {
        return calls.write(
                AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(password.isEmpty()))
                        .build());
    }

    @Override
    public CompletableFuture<Void> deleteUserAsync(String user) {
        return calls.write(
                AuthGrpc.getUserDeleteMethod(),
                AuthUserDeleteRequest.newBuilder().setName(user).build());
    }

    @Override
    public CompletableFuture<Void> changePasswordAsync(String user, String password) {
        return calls.write(
                AuthGrpc.getUserChangePasswordMethod(),
                AuthUserChangePasswordRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build());
    }

    @Override
    public CompletableFuture<List<String>> rolesOfAsync(String user) {
        return calls.read(
                AuthGrpc.getUserGetMethod(),
                AuthUserGetRequest.newBuilder().setName(user).build(),
                response -> List.copyOf(response.getRolesList()));
    }

    @Override
    public CompletableFuture<Void> grantRoleAsync(String user, String role) {
        return calls.write(
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
    }

    @Override
    public CompletableFuture<Void> revokeRoleAsync(String user, String role) {
        return calls.write(
                AuthGrpc.getUserRevokeRoleMethod(),
                AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(role).build());
    }

    @Override
    public CompletableFuture<List<String>> rolesAsync() {
        return calls.read(
                AuthGrpc.getRoleListMethod(),
                AuthRoleListRequest.getDefaultInstance(),
                response -> List.copyOf(response.getRolesList()));
    }

    @Override
    public CompletableFuture<Void> addRoleAsync(String role) {
        return calls.write(
                AuthGrpc.getRoleAddMethod(), AuthRoleAddRequest.newBuilder().setName(role).build());
    }

    @Override
    public CompletableFuture<Void> deleteRoleAsync(String role) {
        return calls.write(
                AuthGrpc.getRoleDeleteMethod(),
                AuthRoleDeleteRequest.newBuilder().setRole(role).build());
    }

    @Override
    public CompletableFuture<List<Permission>> permissionsAsync(String role) {
        return calls.read(
                AuthGrpc.getRoleGetMethod(),
                AuthRoleGetRequest.newBuilder().setRole(role).build(),
                response ->
                        response.getPermList().stream()
                                .map(PermissionConverter::fromWire)
                                .toList());
    }

    @Override
    public CompletableFuture<Void> grantPermissionAsync(String role, Permission permission) {
        return calls.write(
                AuthGrpc.getRoleGrantPermissionMethod(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(role)
                        .setPerm(PermissionConverter.toWire(permission))
                        .build());
    }

    @Override
    public CompletableFuture<Void> revokePermissionAsync(String role, KeyRange keys) {
        return calls.write(
                AuthGrpc.getRoleRevokePermissionMethod(),
                PermissionConverter.revocation(role, keys));
    }
}
