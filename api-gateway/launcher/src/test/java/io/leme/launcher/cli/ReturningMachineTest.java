package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.kv.ByteSequence;
import io.leme.common.lifecycle.Closer;
import io.leme.machinery.pki.PemFiles;
import io.leme.store.config.MemberDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Machines come back with their data, whatever has changed while they were off.
@Tag("cluster")
class ReturningMachineTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @AutoClose private final Closer closer = new Closer();
    @TempDir Path folder;

    private TestMachine machine(String name) {
        return closer.add(new TestMachine(folder.resolve(name)));
    }

    private static void write(TestMachine machine, String name) throws Exception {
        machine.send("POST", MAPS, "{\"metadata\":{\"name\":\"" + name + "\"}}");
    }

    private static void together(List<Callable<TestMachine>> starts) throws Exception {
        try (var threads = Executors.newCachedThreadPool()) {
            for (Future<TestMachine> start : threads.invokeAll(starts)) {
                start.get();
            }
        }
    }

    @Test
    void oneMachineMovesAndThenAllOfWhichTwoExchangeTheirAddresses() throws Exception {
        TestMachine a = machine("a").found("--name=a");
        TestMachine b = machine("b");
        TestMachine c = machine("c");
        together(
                List.of(
                        () -> b.join(a.invite(), "--name=b"),
                        () -> c.join(a.invite(), "--name=c")));
        assertEventually(() -> assertThat(b.votes()).containsExactly(true, true, true));
        var owner = MemberDirectory.owner(c.data.resolve("store"));
        c.close();
        TestMachine copy = copyOf(c, "copy");
        write(a, "before");
        assertThatThrownBy(() -> c.start("--bind-address=127.0.0.2"))
                .hasMessageContaining("add --moved");
        assertThatThrownBy(() -> c.start("--bind-address=192.0.2.77 --moved"))
                .hasMessageContaining("--bind-address of this machine");
        c.start("--bind-address=127.0.0.2 --moved").send("GET", MAPS + "/before", "");
        assertThatThrownBy(() -> copy.start("--bind-address=127.0.0.4 --moved"))
                .hasMessageContaining("is running at https://127.0.0.2:" + c.peerPort);
        write(c, "between");
        List.of(a, b, c).forEach(TestMachine::close);

        String moved =
                "--moved --moved-peers=a=localhost:%d,b=127.0.0.1:%d,c=127.0.0.3:%d"
                        .formatted(b.peerPort, a.peerPort, c.peerPort);
        // A start that fails has begun the move, and the next one needs no flags.
        assertThatThrownBy(() ->
                        c.start(
                                moved,
                                "--bind-address=127.0.0.3",
                                "--token-auth-file=" + garbage()))
                .hasMessageContaining("garbage");
        Future<TestMachine> waiting = startWithoutQuorum(c);
        together(
                List.of(
                        () -> a.start(moved, "--peer-port=" + b.peerPort),
                        () -> b.start(moved, "--peer-port=" + a.peerPort),
                        waiting::get));
        List<String> urls =
                List.of(
                        "https://localhost:" + a.peerPort,
                        "https://localhost:" + b.peerPort,
                        "https://127.0.0.3:" + c.peerPort);
        for (TestMachine each : List.of(a, b, c)) {
            each.send("GET", MAPS + "/between", "");
            assertThat(each.data.resolve("cluster/moved-from")).doesNotExist();
        }
        assertEventually(() -> assertThat(peerUrls(a)).containsExactlyInAnyOrderElementsOf(urls));
        assertEventually(() -> assertThat(record(a)).contains(urls).doesNotContain("127.0.0.2"));
        assertThat(MemberDirectory.owner(c.data.resolve("store"))).isEqualTo(owner);
        a.close();
        assertEventually(() -> c.send("POST", MAPS, "{\"metadata\":{\"generateName\":\"m\"}}"));
        write(a.start(moved, "--peer-port=" + b.peerPort), "after");
    }

    /// Certificates are renewed meanwhile, because those of a wrong year find no quorum.
    private static Future<TestMachine> startWithoutQuorum(TestMachine machine) throws IOException {
        Path endpoints = machine.data.resolve("endpoints.properties");
        Path certificate = machine.data.resolve("pki/operator.crt");
        Files.delete(endpoints);
        var start = new FutureTask<>(() -> machine.start(""));
        Thread.startVirtualThread(start);
        assertEventually(() -> assertThat(endpoints).exists());
        Files.delete(certificate);
        assertEventually(() -> assertThat(certificate).exists());
        return start;
    }

    private Path garbage() throws IOException {
        return Files.writeString(folder.resolve("garbage"), "no table");
    }

    private static List<String> peerUrls(TestMachine machine) {
        try (var client = machine.store("admin")) {
            return client.maintenance().members(true).stream()
                    .flatMap(each -> each.peerUrls().stream())
                    .toList();
        }
    }

    private static String record(TestMachine machine) {
        try (var client = machine.store("admin")) {
            return client.kv()
                    .get(ByteSequence.utf8("leme/cluster"))
                    .first()
                    .orElseThrow()
                    .value()
                    .toUtf8();
        }
    }

    private TestMachine copyOf(TestMachine original, String name) throws IOException {
        TestMachine copy = machine(name);
        try (Stream<Path> files = Files.walk(original.data)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.data.resolve(original.data.relativize(file)));
            }
        }
        return copy;
    }

    @Test
    void theFlagsOfTheJoinNeverStopALaterStart() throws Exception {
        TestMachine a = machine("a").found("--tls-san=api.example");
        String[] invitation = a.invite().split(" ");
        Path token = folder.resolve("token");
        Files.writeString(token, "\uFEFF# for b\r\n" + invitation[5] + " # one hour\r\n");
        String unit = "--join=" + invitation[3] + " --token-file=" + token;
        TestMachine b = machine("b").join(unit, "--name=b", "--tls-san=b.example");
        write(b, "only-copy");
        assertEventually(() -> assertThat(b.data.resolve("cluster/client-urls")).exists());
        b.close();
        TestMachine copy = copyOf(b, "copy");
        Files.writeString(token, a.invite().split(" ")[5]);
        b.join(unit);
        assertThat(
                        PemFiles.certificates(b.data.resolve("pki/server.crt"))
                                .getFirst()
                                .getSubjectAlternativeNames())
                .contains(List.of(2, "api.example"), List.of(2, "b.example"));
        assertEventually(() ->
                assertThat(b.send("GET", "/leme/cluster/status", ""))
                        .contains("\"b\"", "\"leme\"")
                        .doesNotContain("differ in"));
        assertThatThrownBy(() -> copy.start("--bind-address=127.0.0.2 --moved"))
                .hasMessageContaining("still running at");
        b.close();

        a.close();
        Files.delete(token);
        Files.createDirectory(token);
        Files.delete(b.data.resolve("cluster/machine.json"));
        b.start("--force-new-cluster --bind-address=127.0.0.1 --name=b " + b.ports());
        assertEventually(() -> assertThat(b.data.resolve("cluster/machine.json")).exists());
        b.close();
        b.start(unit).send("GET", MAPS + "/only-copy", "");
    }
}
