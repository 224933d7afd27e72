package io.leme.launcher.process.etcd;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import io.leme.store.conformance.process.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The `etcdctl` on the path against the gateway of `leme up`.
@Tag("process")
class ForeignEtcdctlTest {
    @TempDir static Path data;
    @AutoClose private static NamespaceOfATeam team;

    private final List<Process> started = new ArrayList<>();
    @TempDir Path folder;

    /// The two have different namespaces, so they can use the same keys.
    enum Login {
        CERTIFICATE,
        TOKEN
    }

    @BeforeAll
    static void start() throws Exception {
        Programs.require("etcdctl");
        team = new NamespaceOfATeam(data);
    }

    @AfterEach
    void endProcesses() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void theCredentialsChooseTheNamespace() throws Exception {
        run(Login.CERTIFICATE, "put colour red");
        run(Login.TOKEN, "put colour blue");
        String inTeam = "--user=namespace/team:certificate ";

        assertThat(run(Login.CERTIFICATE, "get colour")).isEqualTo("colour\nred");
        assertThat(run(Login.TOKEN, "get colour")).isEqualTo("colour\nblue");
        assertThat(run(Login.CERTIFICATE, inTeam + "get colour")).isEqualTo("colour\nblue");
        assertThat(team.read("default", "colour").body()).isEqualTo("red");
        assertThat(team.read(NamespaceOfATeam.NAME, "colour").body()).isEqualTo("blue");
    }

    @Test
    void theStoreStillRefusesAPut() {
        Tool put = Tool.etcdctl(words(team.storeUrl(), Login.CERTIFICATE, "put direct 1"));

        assertThat(put.exitCode()).isEqualTo(1);
        assertThat(put.output()).contains("permission denied");
    }

    @ParameterizedTest
    @EnumSource
    void aWatchShowsPastAndNewEvents(Login login) {
        run(login, "put watched/a 1");
        Path watch = start(login, "watch watched/ --prefix --rev=1");
        awaitOutput(watch, "PUT\nwatched/a\n1\n");

        assertThat(run(login, "del watched/a")).isEqualTo("1");

        awaitOutput(watch, "PUT\nwatched/a\n1\nDELETE\nwatched/a\n\n");
    }

    @ParameterizedTest
    @EnumSource
    void aTransactionRunsTheBranchThatItsComparisonChooses(Login login) throws Exception {
        Path input = folder.resolve("txn");
        Files.writeString(input, "create(\"once\") = \"0\"\n\nput once 1\n\nget once\n\n");
        String[] txn = words(team.gatewayUrl(), login, "txn");

        assertThat(Tool.etcdctlFrom(input, txn).orFail()).isEqualTo("SUCCESS\n\nOK");
        assertThat(Tool.etcdctlFrom(input, txn).orFail()).isEqualTo("FAILURE\n\nonce\n1");
    }

    @ParameterizedTest
    @EnumSource
    void aKeyEndsWithItsLease(Login login) {
        String id = run(login, "lease grant 600").split(" ", -1)[1];
        run(login, "put leased 1 --lease=" + id);

        assertThat(run(login, "lease keep-alive --once " + id)).endsWith("with TTL(600)");
        assertThat(run(login, "lease timetolive --keys " + id)).endsWith("keys([leased])");
        assertThat(run(login, "lease list")).contains(id);
        run(login, "lease revoke " + id);
        assertThat(run(login, "get leased")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aLockPassesOnWhenItsHolderEnds(Login login) {
        Path holder = start(login, "lock mutex");
        awaitOutput(holder, "mutex/\\w+\n+");
        Path waiter = start(login, "lock mutex echo mine");
        awaitKeys(login, "mutex/", 2);
        assertThat(waiter).isEmptyFile();

        started.getFirst().destroy();

        awaitOutput(waiter, "mine\n");
        awaitKeys(login, "mutex/", 0);
    }

    @ParameterizedTest
    @EnumSource
    void anObserverSeesEachLeader(Login login) {
        awaitOutput(start(login, "elect vote one"), "vote/\\w+\none\n");
        Path observer = start(login, "elect --listen vote");
        awaitOutput(observer, "vote/\\w+\none\n");
        Path second = start(login, "elect vote two");
        awaitKeys(login, "vote/", 2);
        assertThat(second).isEmptyFile();

        started.getFirst().destroy();

        awaitOutput(second, "vote/\\w+\ntwo\n");
        awaitOutput(observer, "vote/\\w+\none\nvote/\\w+\ntwo\n");
    }

    @ParameterizedTest
    @EnumSource
    void theGatewayIsTheOnlyMemberAndHealthy(Login login) {
        String url = team.gatewayUrl();

        assertThat(run(login, "member list")).hasLineCount(1).contains(", started, ", url);
        // With --cluster, etcdctl 3.4 asks for the members without its password, which etcd
        // refuses.
        String health = login == Login.TOKEN ? "endpoint health" : "endpoint health --cluster";
        assertThat(run(login, health)).startsWith(url + " is healthy");
        assertThat(run(login, "endpoint status")).startsWith(url).contains(", true, false, ");
    }

    private static void awaitOutput(Path output, String pattern) {
        assertEventually(() -> assertThat(output).content().matches(pattern));
    }

    private static void awaitKeys(Login login, String prefix, int count) {
        assertEventually(() ->
                assertThat(run(login, "get --keys-only --prefix " + prefix).lines())
                        .filteredOn(line -> line.startsWith(prefix))
                        .hasSize(count));
    }

    private static String run(Login login, String command) {
        return Tool.etcdctl(words(team.gatewayUrl(), login, command)).orFail();
    }

    /// @return the file of its output
    private Path start(Login login, String command) {
        Path output = folder.resolve("output-" + started.size());
        started.add(Tool.etcdctlInto(output, words(team.gatewayUrl(), login, command)));
        return output;
    }

    private static String[] words(String url, Login login, String command) {
        var words =
                new ArrayList<>(List.of("--endpoints=" + url, "--cacert=" + team.pki("ca.crt")));
        words.addAll(
                switch (login) {
                    case CERTIFICATE ->
                            List.of(
                                    "--cert=" + team.pki("admin.crt"),
                                    "--key=" + team.pki("admin.key"));
                    case TOKEN -> List.of("--user=anything:" + team.token());
                });
        words.addAll(List.of(command.split(" ")));
        return words.toArray(String[]::new);
    }
}
