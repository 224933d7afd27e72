package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.file.DurableFiles;
import io.leme.launcher.flag.UpDataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A directory that has served real nodes, after it has lost its flags, keys or store.
@Tag("server")
final class WorkersRestartTest {
    private static final String NODES = "/api/v1/nodes";
    private static final String LOOPBACK = "--bind-address=127.0.0.1";

    @TempDir private Path data;

    @Test
    void aStartWithoutFlagsKeepsTheNetworkAndTheChoiceOfControllers() throws Exception {
        new InProcessCluster(
                        data,
                        "--workers",
                        LOOPBACK,
                        "--cluster-cidr=10.7.0.0/16",
                        "--image-repository=images.test/k",
                        "--controllers=*,-deployment")
                .close();
        new InProcessCluster(data, "--workers=false").close();
        String sets = "/apis/apps/v1/replicasets";

        try (var again = new InProcessCluster(data)) {
            assertRange(again, "a", "10.7.0.0/24");
            assertThat(again.get(sets)).doesNotContain("coredns");
        }

        // As in a directory of release 0.4.
        Files.delete(data.resolve("cluster/flags.json"));
        try (var upgraded = new InProcessCluster(data, "--workers", LOOPBACK)) {
            assertRange(upgraded, "b", "10.7.1.0/24");
            assertEventually(() -> assertThat(upgraded.get(sets)).contains("coredns"));
            assertThat(upgraded.get("/apis/apps/v1/daemonsets"))
                    .contains("images.test/k/kube-proxy");
            assertThat(data.resolve("cluster/flags.json")).content().contains("\"images.test/k\"");
        }
    }

    @Test
    void whatIsLostIsNotMadeAnewUnasked() throws Exception {
        new InProcessCluster(data, "--workers", LOOPBACK, "--encrypt-secrets").close();
        var directory = new UpDataDirectory(data);

        for (String key :
                List.of(
                        "encryption.yaml",
                        "signer/ca.crt",
                        "ca.crt",
                        "service-accounts.crt",
                        "service-accounts.key")) {
            Path away = Files.move(directory.keys().resolve(key), data.resolve("away"));
            assertThatThrownBy(() -> UpWorkers.requireNothingLost(directory))
                    .hasMessageContaining(key + " is missing");
            Files.move(away, directory.keys().resolve(key));
        }
        assertThatThrownBy(() -> new InProcessCluster(data, "--etcd-prefix=/other"))
                .hasMessageContaining("/other/ is missing");
        DurableFiles.deleteTree(directory.store().resolve("raft"));
        DurableFiles.deleteTree(directory.store().resolve("state"));
        assertThatThrownBy(() -> new InProcessCluster(data))
                .hasMessageContaining("its store is missing");

        DurableFiles.deleteTree(directory.store());
        assertThatThrownBy(() -> new InProcessCluster(data))
                .hasMessageContaining("its store is missing");
        // As a mount point without its disk.
        Files.createDirectory(directory.store());
        assertThatThrownBy(() -> new InProcessCluster(data))
                .hasMessageContaining("move " + directory.keys());

        DurableFiles.deleteTree(directory.keys());
        DurableFiles.deleteTree(directory.store());
        new InProcessCluster(data).close();
    }

    @Test
    void aMajorityOfMembersMustHaveItsLog() throws Exception {
        var directory = new UpDataDirectory(data);
        for (String name : List.of("m1", "m2", "m3")) {
            Path member = directory.members().resolve(name);
            Files.createDirectories(member.resolve("raft"));
            Files.writeString(member.resolve("member.properties"), "member-id=1\ncluster-id=1");
        }
        Files.writeString(directory.members().resolve("peer-ports"), "1\n2\n3");

        Files.delete(directory.members().resolve("m1/raft"));
        assertThat(LocalMembers.existIn(directory)).isTrue();
        Files.delete(directory.members().resolve("m2/raft"));
        assertThat(LocalMembers.existIn(directory)).isFalse();
    }

    private static void assertRange(InProcessCluster cluster, String node, String range)
            throws Exception {
        cluster.client().create(NODES, "{\"metadata\":{\"name\":\"" + node + "\"}}");
        assertEventually(() -> assertThat(cluster.get(NODES + "/" + node)).contains(range));
    }
}
