package io.leme.store;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.leme.store.rpc.call.SpaceHeader;
import io.leme.wire.rpc.AuthEnableRequest;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthUserAddRequest;
import io.leme.wire.rpc.AuthUserGrantRoleRequest;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.space.Amounts;
import io.leme.wire.space.Space;

/// Requests and calls with which tests prepare a store. The users that they add have the password
/// `p`.
public final class StoreCalls {
    private static final String PASSWORD = "p";

    private StoreCalls() {}

    public static PutRequest putRequest(String key, String value) {
        return putRequest(key, value, 0);
    }

    public static PutRequest putRequest(String key, String value, long lease) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .setLease(lease)
                .build();
    }

    /// A channel that adds the header to every call.
    public static Channel withHeader(Channel channel, String name, String value) {
        return withHeader(channel, Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
    }

    public static <T> Channel withHeader(Channel channel, Metadata.Key<T> key, T value) {
        var headers = new Metadata();
        headers.put(key, value);
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /// A channel whose calls are made for a key space.
    public static Channel inSpace(Channel channel, String prefix, long keys, long leases) {
        var limits = Amounts.newBuilder().setKeys(keys).setBytes(1 << 30).setLeases(leases);
        var space = Space.newBuilder().setPrefix(ByteString.copyFromUtf8(prefix)).setLimits(limits);
        return withHeader(channel, SpaceHeader.KEY, space.build().toByteArray());
    }

    static void addUser(Channel channel, String name) {
        var user = AuthUserAddRequest.newBuilder().setName(name).setPassword(PASSWORD);
        var _ = AuthGrpc.newBlockingStub(channel).userAdd(user.build());
    }

    static void grantRole(Channel channel, String user, String role) {
        var grant = AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role);
        var _ = AuthGrpc.newBlockingStub(channel).userGrantRole(grant.build());
    }

    /// Adds the user `root` with its role, and turns authentication on.
    static void enableAuth(Channel channel) {
        addUser(channel, "root");
        grantRole(channel, "root", "root");
        var _ =
                AuthGrpc.newBlockingStub(channel)
                        .authEnable(AuthEnableRequest.getDefaultInstance());
    }

    /// Returns a new token.
    static String logIn(Channel channel, String user) {
        var login = AuthenticateRequest.newBuilder().setName(user).setPassword(PASSWORD);
        return AuthGrpc.newBlockingStub(channel).authenticate(login.build()).getToken();
    }
}
