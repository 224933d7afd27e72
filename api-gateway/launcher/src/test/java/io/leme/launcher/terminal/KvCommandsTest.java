package io.leme.launcher.terminal;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.concurrency.Session;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.RangeOptions;
import io.leme.launcher.cli.TestStore;
import io.leme.launcher.terminal.TestTerminal.Printed;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `leme kv` against one store without a gateway. Each test has keys of its own.
@Tag("server")
class KvCommandsTest {
    @TempDir static Path folder;
    @AutoClose private static TestStore store;
    private static LemeClient client;

    private final TestTerminal terminal =
            new TestTerminal(folder).with("ETCDCTL_ENDPOINTS", store.endpoint());

    @BeforeAll
    static void start() throws Exception {
        store = new TestStore(folder.resolve("store"));
        client = store.client();
    }

    @Test
    void getAndListShowWhatWasPut() {
        terminal.output("kv put shown/a one");
        long first = only("shown/a").modRevision();
        assertThat(terminal.output("kv put shown/a two -o json"))
                .isEqualTo("{\"key\":\"shown/a\",\"revision\":\"%d\"}\n", first + 1);
        for (int i = 0; i < 40; i++) {
            client.kv().put(utf8("shown/b" + i), utf8("x"));
        }

        assertThat(terminal.output("kv get shown/a")).isEqualTo("two");
        assertThat(terminal.output("kv get shown/a --rev " + first)).isEqualTo("one");
        assertThat(terminal.output("kv get shown/a -o json"))
                .contains("\"value\":\"two\"", "\"version\":2");
        assertThat(terminal.output("kv list shown/")).startsWith("KEY ").hasLineCount(42);
        assertThat(terminal.output("kv list -o name")).contains("shown/a\n");
        assertThat(terminal.output("kv list shown/ -o name --at " + first)).isEqualTo("shown/a\n");
        assertThat(terminal.output("kv del shown/ --prefix -o json")).contains("\"deleted\":41");
        assertThat(terminal.output("kv list shown/")).isEmpty();
    }

    @Test
    void anAbsentKeyHasItsOwnExitCodeOnlyInKv() {
        assertThat(terminal.run("kv get absent"))
                .matches(printed -> printed.code() == 3 && printed.out().isEmpty());
        assertThat(terminal.run("kv get absent --at oldest").code()).isEqualTo(3);
        assertThat(terminal.run("kv get absent --at 999999").code()).isEqualTo(1);
        assertThat(terminal.run("get absent").code()).isEqualTo(1);
    }

    @Test
    void aFalseConditionChangesNothingAndNamesTheRevision() {
        assertThat(terminal.run("kv put guarded 0 --if-revision 2").code()).isEqualTo(4);
        terminal.output("kv put guarded 1 --if-absent");
        long first = only("guarded").modRevision();
        terminal.output("put guarded 2 --if-revision " + first);

        for (String line :
                List.of(
                        "put guarded 3 --if-absent",
                        "put guarded 3 --if-revision " + first,
                        "del guarded --if-revision " + first)) {
            Printed refused = terminal.run("kv " + line);
            assertThat(refused.code()).isEqualTo(4);
            assertThat(refused.err()).contains("last changed at revision " + (first + 1));
        }
        assertThat(only("guarded").value()).isEqualTo(utf8("2"));
        assertThat(terminal.output("kv del guarded --if-revision " + (first + 1)))
                .startsWith("Deleted 1 key ");
    }

    @Test
    void aTimeToLiveIsALeaseThatAFailedPutDoesNotLeaveBehind() {
        assertThat(terminal.output("kv put leased x --ttl 10m0.5s")).contains("expires in 601 s");
        long lease = only("leased").lease();
        assertThat(client.leases().timeToLive(lease, false).ttlSeconds()).isGreaterThan(500);
        List<Long> before = client.leases().leases();

        assertThat(terminal.run("kv put leased y --ttl 600 --if-absent").code()).isEqualTo(4);

        assertThat(client.leases().leases()).isSubsetOf(before);
    }

    @Test
    void aCommandRunsOnlyWithTheLockAndGetsItsToken() throws Exception {
        String line =
                "kv lock job --timeout 0 -- sh "
                        + script("echo $LEME_LOCK_KEY $LEME_LOCK_TOKEN $HOME >job; exit 7");
        long earlier;
        try (Session other = Session.open(client, 60)) {
            earlier = other.lock("job").acquire().fencingToken();
            assertThat(terminal.run(line).code()).isEqualTo(4);
            assertThat(folder.resolve("job")).doesNotExist();
        }

        assertThat(terminal.with("LEME_CALLER_HOME", "/of/caller").run(line).code()).isEqualTo(7);

        String[] given = Files.readString(folder.resolve("job")).strip().split(" ");
        long token = Long.parseLong(given[1]);
        assertThat(token).isGreaterThan(earlier);
        assertThat(
                        client.kv()
                                .range(
                                        KeyRange.single(utf8(given[0])),
                                        RangeOptions.standard().withRevision(token))
                                .kvs())
                .map(KeyValue::createRevision)
                .containsExactly(token);
        assertThat(given[2]).isEqualTo("/of/caller");
        assertThat(keys("job/")).isEmpty();
    }

    @Test
    void aCommandAndItsChildrenEndWhenTheLockIsLost() throws Exception {
        Path pid = folder.resolve("pid");
        String line =
                "kv lock lost -- sh "
                        + script("sleep 600 & echo $! >pid.new; mv pid.new pid; wait");
        var ended = CompletableFuture.supplyAsync(() -> terminal.run(line));
        eventually(() -> Files.exists(pid));
        ProcessHandle grandchild =
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();

        client.kv().delete(only("lost/").key());

        assertThat(ended.join().code()).isEqualTo(5);
        eventually(() -> grandchild.info().command().isEmpty());
    }

    @Test
    void withoutACommandTheLockIsHeldUntilAnInterrupt() {
        terminal.follow(
                "kv lock held",
                out -> {
                    eventually(() -> out.get().endsWith("\n"));
                    assertThat(out.get().strip()).isEqualTo(only("held/").key().toUtf8());
                });

        assertThat(keys("held/")).isEmpty();
        assertThat(terminal.failure("kv lock held -- ./none")).contains("./none");
        assertThat(keys("held/")).isEmpty();
    }

    @Test
    void besideAKubeconfigForOtherWorkGetSaysHowToReadAKey() throws IOException {
        Files.writeString(
                folder.resolve("work"),
                """
                current-context: work
                contexts: [{name: work, context: {cluster: work}}]
                clusters: [{name: work, cluster: {server: 'https://127.0.0.1:%d'}}]
                """
                        .formatted(ServerPorts.next()));
        terminal.with("KUBECONFIG", "work").output("put colour red");

        for (String command : List.of("get", "log", "diff", "undo --dry-run")) {
            assertThat(terminal.failure(command + " colour")).contains("--keys", "--endpoints");
            assertThat(terminal.output(command + " colour --keys")).contains("red");
        }
        assertThat(terminal.output("get colour -o raw")).isEqualTo("red");
        assertThat(terminal.output("kv get colour")).isEqualTo("red");
    }

    private static Path script(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "script", ".sh"), text);
    }

    private static KeyValue only(String prefix) {
        return keys(prefix).getFirst();
    }

    private static List<KeyValue> keys(String prefix) {
        return client.kv().range(KeyRange.prefix(utf8(prefix)), RangeOptions.standard()).kvs();
    }
}
