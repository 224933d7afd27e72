package io.leme.client;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.leme.client.fake.RecordedLease;
import io.leme.client.kv.ByteSequence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tokens that the store refuses, and passwords that change.
final class LoginTest extends WatcherTestBase {
    private static final ByteSequence B = ByteSequence.utf8("b");
    private static final List<Status> REFUSALS =
            List.of(
                    Status.UNAUTHENTICATED.withDescription("etcdserver: invalid auth token"),
                    Status.INVALID_ARGUMENT.withDescription("etcdserver: user name is empty"),
                    Status.INVALID_ARGUMENT.withDescription(
                            "etcdserver: revision of auth store is old"),
                    Status.UNKNOWN.withDescription("auth: revision in header is old"));

    private Path file;

    @BeforeEach
    void logIn(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("token"), "first\n");
        client.close();
        client =
                LemeClient.builder()
                        .endpoints(etcd.endpoint())
                        .requestTimeout(Duration.ofHours(1))
                        .userWithPasswordFile("app", file)
                        .build();
        client.kv().put(B, B);
    }

    @Test
    void aWriteLogsInAgainWithThePresentPassword() throws IOException {
        Files.writeString(file, "second");
        for (Status refusal : REFUSALS) {
            etcd.faults().refuse(1, refusal);
            client.kv().put(B, B);
        }

        assertThat(etcd.passwords())
                .containsExactly("first", "second", "second", "second", "second");
    }

    @Test
    void aStoreThatRefusesEveryTokenEndsTheRequest() {
        etcd.faults().refuse(Integer.MAX_VALUE, REFUSALS.get(0));

        assertThatThrownBy(() -> client.kv().put(B, B)).hasMessageContaining("invalid auth token");
    }

    @Test
    void streamsLogInAgain() throws Exception {
        watch(ALL_A);
        var lease = new RecordedLease();
        client.leases().keepAlive(7, lease);
        lease.next();
        for (Status refusal : REFUSALS) {
            int logins = etcd.passwords().size();
            etcd.watch().drop(refusal);
            long revision = store.put("a", "1");
            assertThat(seen.nextChanges(1)).containsExactly("put a=1@" + revision);
            etcd.lease().drop(refusal);
            assertThat(lease.next()).isEqualTo("renewed 600");
            assertThat(etcd.passwords()).hasSize(logins + 2);
        }
    }

    @Test
    void aNewWatcherLogsInAgain() throws Exception {
        etcd.watch()
                .refuse(
                        "rpc error: code = InvalidArgument desc = "
                                + REFUSALS.get(2).getDescription());
        var created = client.watches().watch(ALL_A, seen).created();
        eventually(() -> etcd.passwords().size() > 1);

        etcd.watch().refuse("");

        assertThat(created.get()).isEqualTo(2);
    }

    @Test
    void aWatcherWithoutPermissionEndsAfterOneMoreLogin() throws Exception {
        etcd.watch().refuse("etcdserver: permission denied");

        client.watches().watch(ALL_A, seen);

        assertThat(seen.nextChanges(1).get(0)).startsWith("error PERMISSION_DENIED");
        assertThat(etcd.passwords()).hasSize(2);
    }

    @Test
    void aPasswordThatCannotBeReadIsAskedForAgain() {
        var attempts = new AtomicInteger();
        try (LemeClient other =
                LemeClient.builder()
                        .endpoints(etcd.endpoint())
                        .requestTimeout(Duration.ofHours(1))
                        .userWithPasswordFrom(
                                "app",
                                () -> {
                                    if (attempts.incrementAndGet() == 1) {
                                        throw new IOException("being replaced");
                                    }
                                    return "late";
                                })
                        .build()) {
            other.kv().put(B, B);
        }
        assertThat(etcd.passwords()).containsExactly("first", "late");
    }
}
