package io.leme.launcher.terminal;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.testbed.cluster.ServerPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reports are awaited, because a member on a busy machine may answer too late for one of them.
@Tag("server")
class StatusCommandTest {
    @TempDir Path folder;

    @AutoClose private final Closer closer = new Closer();

    @Test
    void oneEndpointLeadsToAllMembersWithAndWithoutAQuorum() throws Exception {
        List<TestStore> members = threeMembers();
        String first = members.getFirst().endpoint();
        var gateway = closer.add(new ConfiguredGateway(folder.resolve("gateway"), first));
        String direct = "status --endpoints " + first;
        String throughGateway = "status --data-dir gateway";

        expect(direct, 0, "\nm\\d +leader +healthy +\\d+ +\\S+B/\\S+B ", "loss of 1 member\n");
        expect(
                throughGateway,
                0,
                "\nm2 ",
                gateway.url() + " +ready",
                "all members reach each other",
                "Release: +\\S+\\+\\w{8}\n");
        expect(throughGateway + " -o json", 0, "\"survives\": 1", "\"role\": \"leader\"");
        expect(throughGateway + " --as nobody", 1, "^leme status: you may not read");

        members.get(2).close();
        expect(direct, 1, "no further loss", "m2 is unreachable", "etcdctl member remove");

        members.get(1).close();
        expect(direct, 1, "needs 2 of 3 voters, and has 1", "directory of m0");
        expect(throughGateway, 1, "needs 2 of 3 voters, and has 1");
    }

    @Test
    void endpointsThatAreSilentOrOfAnotherClusterAreNamed() throws Exception {
        String one = closer.add(new TestStore(folder.resolve("one"))).endpoint();
        String other = closer.add(new TestStore(folder.resolve("other"))).endpoint();
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String hung = "127.0.0.1:" + silent.getLocalPort();

            expect(
                    "status --endpoints " + String.join(",", hung, one, other),
                    1,
                    "\ntest +leader",
                    "wrong: .*" + hung,
                    "belong to different clusters");
        }
    }

    @Test
    void aDataDirectoryAnswersForAGatewayThatNeverStarted() throws Exception {
        var store = closer.add(new TestStore(folder.resolve("store"), "--quota-backend-bytes=1"));
        Path data = folder.resolve("leme-data");
        KeyFolders.open(data.resolve("pki"))
                .identity("admin", CertificateProfile.client("leme-admin"));
        Files.writeString(
                data.resolve("endpoints.properties"),
                "store=http://127.0.0.1:" + ServerPorts.next());
        Files.writeString(
                Files.createDirectory(data.resolve("cluster")).resolve("client-urls"),
                store.endpoint() + "\n");

        expect("put a b --endpoints " + store.endpoint(), 1, "database space exceeded");
        expect(
                "status",
                1,
                "NOSPACE of test",
                "--quota-backend-bytes",
                "pki/operator.crt",
                "gateway has not started",
                "Backup: +unknown");
    }

    private List<TestStore> threeMembers() throws Exception {
        List<String> peers =
                Stream.generate(() -> "http://127.0.0.1:" + ServerPorts.next()).limit(3).toList();
        List<TestStore> members = new ArrayList<>();
        try (var threads = Executors.newCachedThreadPool()) {
            for (var started :
                    IntStream.range(0, 3)
                            .mapToObj(i -> threads.submit(() -> member(i, peers)))
                            .toList()) {
                members.add(closer.add(started.get()));
            }
        }
        return members;
    }

    private TestStore member(int index, List<String> peers) throws Exception {
        return new TestStore(
                folder.resolve("m" + index),
                "--name=m" + index,
                "--listen-peer-urls=" + peers.get(index),
                "--initial-advertise-peer-urls=" + peers.get(index),
                "--initial-cluster=m0=%s,m1=%s,m2=%s"
                        .formatted(peers.get(0), peers.get(1), peers.get(2)));
    }

    private void expect(String line, int code, String... patterns) {
        assertEventually(() -> {
            var printed = new TestTerminal(folder).run(line);
            for (String pattern : patterns) {
                assertThat(printed.out() + printed.err()).containsPattern(pattern);
            }
            assertThat(printed.code()).as("%s", printed).isEqualTo(code);
        });
    }
}
