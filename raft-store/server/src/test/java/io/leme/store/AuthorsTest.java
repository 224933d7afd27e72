package io.leme.store;

import static io.leme.store.StoreCalls.addUser;
import static io.leme.store.StoreCalls.grantRole;
import static io.leme.store.StoreCalls.logIn;
import static io.leme.store.StoreCalls.putRequest;
import static io.leme.store.StoreCalls.withHeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.command.CommandAuthor;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.store.rpc.call.AuthorInterceptor;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.wire.auth.Permission;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.rpc.AuthEnableRequest;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthRoleAddRequest;
import io.leme.wire.rpc.AuthRoleGrantPermissionRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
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
        try (RunningStore store = RunningStore.startWithTls(directory, certificates)) {
            ManagedChannel port = store.connectWithTls(certificates, certificates.issue("client"));
            ManagedChannel inProcess = store.inProcessChannel("local");
            write(port, inProcess);
            writeAsUser(port, inProcess);
        }

        assertThat(authors())
                .containsExactly(
                        CommandAuthor.ofStoreUser("client"),
                        author("client", "alice"),
                        author("client", "alice"),
                        CommandAuthor.ofStoreUser("client"),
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
            addUser(inProcess, name);
            var _ = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
            grantRole(inProcess, name, name);
        }
        var grant = AuthRoleGrantPermissionRequest.newBuilder().setName("guest");
        grant.getPermBuilder().setPermType(Permission.Type.READWRITE).setKey(request().getKey());
        var _ = auth.roleGrantPermission(grant.build());
        var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
        String token = logIn(inProcess, "guest");
        Channel guest = claiming(withHeader(port, CallerCredentials.TOKEN, token), claim("root"));

        put(guest);
        var other = request().toBuilder().setKey(ByteString.copyFromUtf8("other")).build();
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(guest).put(other))
                .hasMessageContaining("permission denied");
    }

    /// Of all revisions, which must have stamps.
    private List<CommandAuthor> authors() {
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

    private static void put(Channel channel) {
        var _ = KVGrpc.newBlockingStub(channel).put(request());
    }

    private static PutRequest request() {
        return putRequest("key", "");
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

    private static CommandAuthor author(String storeUser, String user) {
        return CommandAuthor.of(storeUser, user, "kubectl", "patch", "17", "bob");
    }

    private static Channel claiming(Channel channel, byte[] header) {
        return withHeader(channel, AuthorInterceptor.HEADER, header);
    }
}
