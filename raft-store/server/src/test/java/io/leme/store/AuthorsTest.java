package io.leme.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.leme.store.TestCertificates.Identity;
import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.command.Author;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.store.rpc.call.AuthorInterceptor;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.wire.auth.Permission;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.rpc.AuthEnableRequest;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthRoleAddRequest;
import io.leme.wire.rpc.AuthRoleGrantPermissionRequest;
import io.leme.wire.rpc.AuthUserAddRequest;
import io.leme.wire.rpc.AuthUserGrantRoleRequest;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The authors that a member records for the calls on each of its transports.
@Tag("server")
final class AuthorsTest {
    private static final byte[] ALICE = claim("alice");

    @TempDir Path directory;

    @Test
    void theStoresOwnUserStandsBesideWhatTheCallerClaims() throws Exception {
        var certificates = new TestCertificates(directory);
        Identity server = certificates.issue("server");
        try (RunningStore store =
                RunningStore.start(
                        directory,
                        "https",
                        "--cert-file=" + server.certificate(),
                        "--key-file=" + server.key(),
                        "--trusted-ca-file=" + certificates.authority())) {
            ManagedChannel port = connect(store, certificates);
            ManagedChannel inProcess = store.inProcessChannel("local");
            try {
                write(port, inProcess);
                writeAsUser(port, inProcess);
            } finally {
                port.shutdownNow();
                inProcess.shutdownNow();
            }
        }

        assertThat(authors())
                .containsExactly(
                        Author.ofStoreUser("client"),
                        author("client", "alice"),
                        author("client", "alice"),
                        Author.ofStoreUser("client"),
                        author("client", "x".repeat(256)),
                        author("client", "alice"),
                        author("local", "alice"),
                        author("guest", "root"));
    }

    private static void write(Channel port, Channel inProcess) {
        put(port);
        put(claiming(port, ALICE));
        // A compressed request does not take the fast path.
        var _ =
                KVGrpc.newBlockingStub(claiming(port, ALICE))
                        .withCompression("gzip")
                        .put(request());
        put(claiming(port, new byte[] {(byte) 0xff}));
        put(claiming(port, claim("x".repeat(4_000))));
        var lock = LockRequest.newBuilder().setName(ByteString.copyFromUtf8("lock")).build();
        var _ = LockGrpc.newBlockingStub(claiming(port, ALICE)).lock(lock);
        put(claiming(inProcess, ALICE));
    }

    private static void writeAsUser(Channel port, Channel inProcess) {
        var auth = AuthGrpc.newBlockingStub(inProcess);
        for (String name : List.of("root", "guest")) {
            var _ =
                    auth.userAdd(
                            AuthUserAddRequest.newBuilder()
                                    .setName(name)
                                    .setPassword("secret")
                                    .build());
            var _ = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
            var _ =
                    auth.userGrantRole(
                            AuthUserGrantRoleRequest.newBuilder()
                                    .setUser(name)
                                    .setRole(name)
                                    .build());
        }
        var grant = AuthRoleGrantPermissionRequest.newBuilder().setName("guest");
        grant.getPermBuilder().setPermType(Permission.Type.READWRITE).setKey(request().getKey());
        var _ = auth.roleGrantPermission(grant.build());
        var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
        var login = AuthenticateRequest.newBuilder().setName("guest").setPassword("secret").build();
        var headers = new Metadata();
        headers.put(CallerCredentials.TOKEN, auth.authenticate(login).getToken());
        Channel guest = claiming(with(port, headers), claim("root"));

        put(guest);
        var other = request().toBuilder().setKey(ByteString.copyFromUtf8("other")).build();
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(guest).put(other))
                .hasMessageContaining("permission denied");
    }

    /// Of all revisions, which must have stamps.
    private List<Author> authors() {
        try (var state =
                        new Applier(
                                directory.resolve("member/state"),
                                RocksBackend::open,
                                ApplyObserver.NONE);
                ReadView view = state.open()) {
            return LongStream.rangeClosed(2, view.revision())
                    .mapToObj(new Stamps(view)::of)
                    .map(stamp -> stamp.orElseThrow().author())
                    .toList();
        }
    }

    private static ManagedChannel connect(RunningStore store, TestCertificates certificates)
            throws IOException {
        Identity client = certificates.issue("client");
        var tls =
                TlsChannelCredentials.newBuilder()
                        .keyManager(client.certificate().toFile(), client.key().toFile())
                        .trustManager(certificates.authority().toFile())
                        .build();
        return NettyChannelBuilder.forAddress("127.0.0.1", store.clientPort, tls).build();
    }

    private static void put(Channel channel) {
        var _ = KVGrpc.newBlockingStub(channel).put(request());
    }

    private static PutRequest request() {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();
    }

    private static byte[] claim(String user) {
        return io.leme.wire.history.Author.newBuilder()
                .setUser(user)
                .setClient("kubectl")
                .setVerb("patch")
                .setAuditId("17")
                .setImpersonator("bob")
                .build()
                .toByteArray();
    }

    private static Author author(String storeUser, String user) {
        return Author.of(storeUser, user, "kubectl", "patch", "17", "bob");
    }

    private static Channel claiming(Channel channel, byte[] header) {
        var headers = new Metadata();
        headers.put(AuthorInterceptor.HEADER, header);
        return with(channel, headers);
    }

    private static Channel with(Channel channel, Metadata headers) {
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}
