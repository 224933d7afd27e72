package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.testbed.cluster.ServerPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A start that fails leaves nothing that changes the next one, and takes nothing away.
class FailedStartTest {
    @TempDir Path parent;

    @ParameterizedTest
    @ValueSource(strings = {"peer", "client", "client-http", "metrics"})
    void aTakenPortIsNoticedBeforeAnythingIsWritten(String kind) throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var member = new InProcessMember(parent, "a")) {
            String flag = "--listen-" + kind + "-urls=http://127.0.0.1:" + taken.getLocalPort();

            assertThatThrownBy(() -> member.start(flag, "--force-new-cluster"))
                    .hasMessageContainingAll("cannot listen", ":" + taken.getLocalPort());
            assertThat(parent).isEmptyDirectory();
        }
    }

    @Test
    void aPortOfTwoFlagsIsNoticedBeforeAnythingIsWritten() {
        try (var member = new InProcessMember(parent, "a")) {
            assertThatThrownBy(() -> member.start("--listen-metrics-urls=" + member.peerUrl))
                    .hasMessageContaining("--listen-metrics-urls");
            assertThat(parent).isEmptyDirectory();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--listen-client-urls=https://127.0.0.1:0 --cert-file=FILE --key-file=FILE",
                "--listen-peer-urls=https://127.0.0.1:0 --peer-cert-file=FILE --peer-key-file=FILE",
                "--auth-token=jwt,priv-key=FILE,sign-method=RS256"
            })
    void anUnusableKeyIsNoticedBeforeAnythingIsWritten(String line) throws Exception {
        String file = Files.writeString(parent.resolve("key"), "no key").toString();
        String[] flags =
                Stream.of(line.split(" "))
                        .map(flag -> flag.replace("FILE", file))
                        .toArray(String[]::new);
        try (var member = new InProcessMember(parent, "a")) {
            assertThatThrownBy(() -> member.start(flags)).hasMessageContaining(file + " holds no");
            assertThat(member.directory).doesNotExist();
        }
    }

    @Test
    @Tag("server")
    void aFirstStartThatFailsAfterItHasMadeItsLogIsTakenBack() throws Exception {
        try (var member = new InProcessMember(parent, "a")) {
            String wal = "--wal-dir=" + parent.resolve("wal");
            String cluster =
                    "--initial-cluster=a="
                            + member.peerUrl
                            + ",b=http://127.0.0.1:"
                            + ServerPorts.next();

            assertThatThrownBy(() -> member.start(wal, cluster, twice(member)))
                    .hasMessageContaining("cannot listen for peers");

            assertThat(member.directory.toFile().list()).containsExactly("lock");
            member.start(wal).awaitReady();
            assertThat(member.members()).hasSize(1);
        }
    }

    @Test
    @Tag("server")
    void aLaterStartThatFailsKeepsTheDataWhateverItsPath() throws Exception {
        Path odd = parent.resolve("jdk=25, os:${os.name} 100%d #1");
        try (var member = new InProcessMember(odd, "a")) {
            member.start().awaitReady();
            member.put("kept");
            member.stop();

            assertThatThrownBy(() -> member.start(twice(member)))
                    .hasMessageContaining("cannot listen for peers");

            member.start().awaitReady();
            assertThat(member.all().getCount()).isOne();
            assertThat(parent.toFile().listFiles()).containsExactly(odd.toFile());
        }
    }

    @Test
    void theLogOfAnotherMemberStays() throws Exception {
        Path other = Files.createDirectories(parent.resolve("wal/raft/segments"));
        try (var member = new InProcessMember(parent, "a")) {
            assertThatThrownBy(() -> member.start("--wal-dir=" + parent.resolve("wal")))
                    .hasMessageContaining("is the log of another data directory");

            assertThat(other).exists();
            assertThat(member.directory.toFile().list()).containsExactly("lock");
        }
    }

    /// Two names of one socket: the port is free at the check, and taken when it is opened.
    private static String twice(InProcessMember member) {
        return "--listen-peer-urls=" + member.peerUrl + ",http://localhost:" + member.peerPort;
    }
}
