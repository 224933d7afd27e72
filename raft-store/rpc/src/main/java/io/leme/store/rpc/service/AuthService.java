package io.leme.store.rpc.service;

import static io.leme.store.rpc.call.CallerCredentials.asCaller;

import io.grpc.stub.StreamObserver;
import io.leme.store.auth.AuthRole;
import io.leme.store.auth.AuthUser;
import io.leme.store.auth.Passwords;
import io.leme.store.command.AuthChange;
import io.leme.store.command.Result;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.store.rpc.convert.ResponseConverter;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.UsersAndRoles;
import io.leme.wire.rpc.AuthDisableRequest;
import io.leme.wire.rpc.AuthDisableResponse;
import io.leme.wire.rpc.AuthEnableRequest;
import io.leme.wire.rpc.AuthEnableResponse;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthRoleAddRequest;
import io.leme.wire.rpc.AuthRoleAddResponse;
import io.leme.wire.rpc.AuthRoleDeleteRequest;
import io.leme.wire.rpc.AuthRoleDeleteResponse;
import io.leme.wire.rpc.AuthRoleGetRequest;
import io.leme.wire.rpc.AuthRoleGetResponse;
import io.leme.wire.rpc.AuthRoleGrantPermissionRequest;
import io.leme.wire.rpc.AuthRoleGrantPermissionResponse;
import io.leme.wire.rpc.AuthRoleListRequest;
import io.leme.wire.rpc.AuthRoleListResponse;
import io.leme.wire.rpc.AuthRoleRevokePermissionRequest;
import io.leme.wire.rpc.AuthRoleRevokePermissionResponse;
import io.leme.wire.rpc.AuthStatusRequest;
import io.leme.wire.rpc.AuthStatusResponse;
import io.leme.wire.rpc.AuthUserAddRequest;
import io.leme.wire.rpc.AuthUserAddResponse;
import io.leme.wire.rpc.AuthUserChangePasswordRequest;
import io.leme.wire.rpc.AuthUserChangePasswordResponse;
import io.leme.wire.rpc.AuthUserDeleteRequest;
import io.leme.wire.rpc.AuthUserDeleteResponse;
import io.leme.wire.rpc.AuthUserGetRequest;
import io.leme.wire.rpc.AuthUserGetResponse;
import io.leme.wire.rpc.AuthUserGrantRoleRequest;
import io.leme.wire.rpc.AuthUserGrantRoleResponse;
import io.leme.wire.rpc.AuthUserListRequest;
import io.leme.wire.rpc.AuthUserListResponse;
import io.leme.wire.rpc.AuthUserRevokeRoleRequest;
import io.leme.wire.rpc.AuthUserRevokeRoleResponse;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.AuthenticateResponse;
import io.leme.wire.rpc.ResponseHeader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// etcd's Auth service.
public final class AuthService extends AuthGrpc.AuthImplBase {
    private final UsersAndRoles accounts;
    private final CallerAuthenticator callers;
    private final ResponseHeaderFactory headers;

    public AuthService(
            UsersAndRoles accounts, CallerAuthenticator callers, ResponseHeaderFactory headers) {
        this.accounts = accounts;
        this.callers = callers;
        this.headers = headers;
    }

    @Override
    public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> observer) {
        change(
                new AuthChange.Enable(),
                header -> AuthEnableResponse.newBuilder().setHeader(header).build(),
                observer);
    }

    @Override
    public void authDisable(
            AuthDisableRequest request, StreamObserver<AuthDisableResponse> observer) {
        change(
                new AuthChange.Disable(),
                header -> AuthDisableResponse.newBuilder().setHeader(header).build(),
                observer);
    }

    @Override
    public void authStatus(AuthStatusRequest request, StreamObserver<AuthStatusResponse> observer) {
        query(
                observer,
                _ -> accounts.status(),
                state ->
                        AuthStatusResponse.newBuilder()
                                .setHeader(headers.current())
                                .setEnabled(state.enabled())
                                .setAuthRevision(state.revision())
                                .build());
    }

    @Override
    public void authenticate(
            AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
        Responder.send(
                accounts.authenticate(request.getName(), request.getPassword()),
                token ->
                        AuthenticateResponse.newBuilder()
                                .setHeader(headers.current())
                                .setToken(token)
                                .build(),
                observer);
    }

    @Override
    public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> observer) {
        String name = request.getName();
        Function<ResponseHeader, AuthUserAddResponse> toResponse =
                header -> AuthUserAddResponse.newBuilder().setHeader(header).build();
        if (name.isEmpty() || request.getOptions().getNoPassword()) {
            change(new AuthChange.AddUser(name, ""), toResponse, observer);
            return;
        }
        withPassword(
                request.getPassword(),
                request.getHashedPassword(),
                hash -> new AuthChange.AddUser(name, hash),
                toResponse,
                observer);
    }

    @Override
    public void userChangePassword(
            AuthUserChangePasswordRequest request,
            StreamObserver<AuthUserChangePasswordResponse> observer) {
        Function<String, AuthChange> change =
                hash -> new AuthChange.ChangePassword(request.getName(), hash);
        Function<ResponseHeader, AuthUserChangePasswordResponse> toResponse =
                header -> AuthUserChangePasswordResponse.newBuilder().setHeader(header).build();
        // As in etcd, an empty password locks the user out. It does not become the password.
        if (request.getPassword().isEmpty() && request.getHashedPassword().isEmpty()) {
            change(change.apply(Passwords.LOCKED_HASH), toResponse, observer);
            return;
        }
        withPassword(
                request.getPassword(), request.getHashedPassword(), change, toResponse, observer);
    }

    @Override
    public void userDelete(
            AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> observer) {
        change(
                new AuthChange.DeleteUser(request.getName()),
                header -> AuthUserDeleteResponse.newBuilder().setHeader(header).build(),
                observer);
    }

    @Override
    public void userGrantRole(
            AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> observer) {
        change(
                new AuthChange.GrantRole(request.getUser(), request.getRole()),
                header -> AuthUserGrantRoleResponse.newBuilder().setHeader(header).build(),
                observer);
    }

    @Override
    public void userRevokeRole(
            AuthUserRevokeRoleRequest request,
            StreamObserver<AuthUserRevokeRoleResponse> observer) {
        change(
                new AuthChange.RevokeRole(request.getName(), request.getRole()),
                header -> AuthUserRevokeRoleResponse.newBuilder().setHeader(header).build(),
                observer);
    }

    @Override
    public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> observer) {
        query(observer, caller -> accounts.user(caller, request.getName()), this::user);
    }

    @Override
    public void userList(
            AuthUserListRequest request, StreamObserver<AuthUserListResponse> observer) {
        query(
                observer,
                accounts::users,
                names ->
                        AuthUserListResponse.newBuilder()
                                .setHeader(headers.current())
                                .addAllUsers(names)
                                .build());
    }

    @Override
    public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> observer) {
        change(
                new AuthChange.AddRole(request.getName()),
                header -> AuthRoleAddResponse.newBuilder().setHeader(header).build(),
                observer);
    }

    @Override
    public void roleDelete(
            AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> observer) {
        change(
                new AuthChange.DeleteRole(request.getRole()),
                header -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build(),
                observer);
    }

    @Override
    public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> observer) {
        query(observer, caller -> accounts.role(caller, request.getRole()), this::role);
    }

    @Override
    public void roleList(
            AuthRoleListRequest request, StreamObserver<AuthRoleListResponse> observer) {
        query(
                observer,
                accounts::roles,
                names ->
                        AuthRoleListResponse.newBuilder()
                                .setHeader(headers.current())
                                .addAllRoles(names)
                                .build());
    }

    @Override
    public void roleGrantPermission(
            AuthRoleGrantPermissionRequest request,
            StreamObserver<AuthRoleGrantPermissionResponse> observer) {
        io.leme.store.command.RolePermission permission;
        try {
            permission = permission(request);
        } catch (StoreErrorException wrong) {
            observer.onError(Responder.error(wrong));
            return;
        }
        change(
                new AuthChange.GrantPermission(request.getName(), permission),
                header -> AuthRoleGrantPermissionResponse.newBuilder().setHeader(header).build(),
                observer);
    }

    @Override
    public void roleRevokePermission(
            AuthRoleRevokePermissionRequest request,
            StreamObserver<AuthRoleRevokePermissionResponse> observer) {
        change(
                new AuthChange.RevokePermission(
                        request.getRole(),
                        RequestConverter.keyRange(request.getKey(), request.getRangeEnd())),
                header -> AuthRoleRevokePermissionResponse.newBuilder().setHeader(header).build(),
                observer);
    }

    private <RespT> void change(
            AuthChange change,
            Function<ResponseHeader, RespT> toResponse,
            StreamObserver<RespT> observer) {
        send(accounts.change(change), toResponse, observer);
    }

    /// @param hashed the hash of the password in base64, from clients that hash it themselves; as
    ///   in etcd, it is ignored beside a password
    private <RespT> void withPassword(
            String password,
            String hashed,
            Function<String, AuthChange> change,
            Function<ResponseHeader, RespT> toResponse,
            StreamObserver<RespT> observer) {
        String hash;
        try {
            hash =
                    new String(
                            Base64.getDecoder().decode(password.isEmpty() ? hashed : ""),
                            StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            observer.onError(Responder.error(new StoreErrorException(StoreError.AUTH_FAILED)));
            return;
        }
        var changed =
                asCaller(callers, by -> accounts.changeWithPassword(by, password, hash, change));
        send(changed, toResponse, observer);
    }

    private <RespT> void send(
            CompletableFuture<Result> change,
            Function<ResponseHeader, RespT> toResponse,
            StreamObserver<RespT> observer) {
        Responder.send(change, done -> toResponse.apply(headers.current()), observer);
    }

    private <T, RespT> void query(
            StreamObserver<RespT> observer,
            Function<Caller, CompletableFuture<T>> query,
            Function<T, RespT> toResponse) {
        Responder.send(asCaller(callers, query), toResponse, observer);
    }

    private AuthUserGetResponse user(AuthUser user) {
        return AuthUserGetResponse.newBuilder()
                .setHeader(headers.current())
                .addAllRoles(user.roles())
                .build();
    }

    private AuthRoleGetResponse role(AuthRole role) {
        AuthRoleGetResponse.Builder response =
                AuthRoleGetResponse.newBuilder().setHeader(headers.current());
        role.listedPermissions()
                .forEach(each -> response.addPerm(ResponseConverter.permission(each)));
        return response.build();
    }

    /// Refuses unknown permission types. etcd accepts them, and they allow nothing.
    private static io.leme.store.command.RolePermission permission(
            AuthRoleGrantPermissionRequest request) {
        if (!request.hasPerm()) {
            throw new StoreErrorException(StoreError.PERMISSION_NOT_GIVEN);
        }
        return RequestConverter.permission(request.getPerm());
    }
}
