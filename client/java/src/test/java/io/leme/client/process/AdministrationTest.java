package io.leme.client.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.LemeClient;
import io.leme.client.auth.Permission;
import io.leme.client.auth.Permission.Access;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.client.fake.RecordedWatch;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.maintenance.Member;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.testbed.cluster.EtcdProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
final class AdministrationTest {
    private static final ByteSequence A = ByteSequence.utf8("a");
    private static final ByteSequence B = ByteSequence.utf8("b");

    @TempDir private Path directory;
    private EtcdProcess etcd;
    private LemeClient client;

    @BeforeEach
    void start() throws IOException {
        etcd = EtcdProcess.start(directory);
        client = LemeClient.builder().endpoints(etcd.endpoint()).build();
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (client != null) {
            client.close();
            etcd.close();
        }
    }

    @Test
    void aUserMayDoWhatItsRolesMay() {
        addReaderOfA();
        assertThat(client.auth().users()).containsExactly("reader", "root");
        assertThat(client.auth().rolesOf("reader")).containsExactly("a-reader");
        assertThat(client.auth().permissions("a-reader"))
                .containsExactly(new Permission(Access.READ, KeyRange.single(A)));

        client.auth().enable();
        try (LemeClient reader = user("reader", "secret")) {
            assertThat(reader.kv().get(A).first()).isEmpty();
            assertRefused(ErrorCode.PERMISSION_DENIED, () -> reader.kv().get(B));
            assertRefused(ErrorCode.PERMISSION_DENIED, () -> reader.kv().put(A, B));
        }
        try (LemeClient stranger = user("reader", "wrong")) {
            assertRefused(ErrorCode.UNAUTHENTICATED, () -> stranger.kv().get(A));
        }
        try (LemeClient root = user("root", "root")) {
            root.auth().revokePermission("a-reader", KeyRange.single(A));
            assertThat(root.auth().permissions("a-reader")).isEmpty();
            root.auth().disable();
        }
        assertThat(client.kv().get(B).first()).isEmpty();
    }

    /// A restarted etcd knows no token that it gave before.
    @Test
    void anExpiredTokenIsRenewed() throws Exception {
        addReaderOfA();
        client.auth().enable();
        try (LemeClient root = user("root", "root")) {
            RecordedWatch events = new RecordedWatch();
            try (Watcher watcher =
                    root.watches().watch(WatchRequest.of(KeyRange.single(A)), events)) {
                watcher.created().join();
                root.kv().put(A, A);
                assertThat(events.nextChanges(1)).hasSize(1);

                etcd.restart();
                root.kv().get(A);
                root.kv().put(A, B);
                assertThat(events.nextChanges(1)).hasSize(1);
            }
        }
    }

    /// A change of the password ends the user's tokens, however young they are.
    @Test
    void aTokenThatIsRefusedAtOnceIsRenewed() {
        addReaderOfA();
        client.auth().enable();
        try (LemeClient root = user("root", "root")) {
            for (int i = 0; i < 3; i++) {
                root.auth().changePassword("root", "root");
                assertThat(root.kv().get(A).first()).isEmpty();
            }
        }
    }

    @Test
    void membersAreAddedAndRemoved() {
        Member added = client.cluster().add(List.of("http://127.0.0.1:1"), true);
        assertThat(added.learner()).isTrue();
        client.cluster().update(added.id(), List.of("http://127.0.0.1:2"));
        assertThat(client.maintenance().members(true))
                .filteredOn(member -> member.id() == added.id())
                .singleElement()
                .extracting(Member::peerUrls)
                .isEqualTo(List.of("http://127.0.0.1:2"));

        client.cluster().remove(added.id());
        assertThat(client.maintenance().members(true)).hasSize(1);
        assertThat(client.cluster().alarms()).isEmpty();
    }

    private void addReaderOfA() {
        client.auth().addUser("root", "root");
        client.auth().addRole("root");
        client.auth().grantRole("root", "root");
        client.auth().addUser("reader", "secret");
        client.auth().addRole("a-reader");
        client.auth().grantPermission("a-reader", new Permission(Access.READ, KeyRange.single(A)));
        client.auth().grantRole("reader", "a-reader");
    }

    private LemeClient user(String name, String password) {
        return LemeClient.builder().endpoints(etcd.endpoint()).user(name, password).build();
    }

    private static void assertRefused(ErrorCode code, Runnable request) {
        assertThatThrownBy(request::run)
                .isInstanceOf(StoreException.class)
                .extracting(refusal -> ((StoreException) refusal).code())
                .isEqualTo(code);
    }
}
