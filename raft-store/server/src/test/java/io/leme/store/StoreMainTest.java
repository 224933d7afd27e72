package io.leme.store;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.NotifySocket;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `leme store` as a service manager sees it.
@Tag("process")
@EnabledOnOs(OS.LINUX)
class StoreMainTest {
    @TempDir Path folder;
    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void kill() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void aMemberIsReadyWhenItServesAndStopsWithZero() throws Exception {
        try (var systemd = NotifySocket.open()) {
            Process member = start(systemd);

            assertThat(systemd.through("READY=1"))
                    .containsExactly(
                            "STATUS=opening the data directory",
                            "STATUS=waiting for a leader",
                            "READY=1|STATUS=serving client requests");
            // The log is written by a thread of its own.
            assertEventually(() ->
                    assertThat(folder.resolve("log"))
                            .content()
                            .contains("ready to serve client requests"));

            assertThat(terminate(member)).isZero();
            assertThat(systemd.through("STOPPING=1")).hasSize(1);
        }
    }

    @Test
    void aStopDuringTheStartEndsWithZero() throws Exception {
        try (var systemd = NotifySocket.open()) {
            Process member = start(systemd);
            systemd.through("STATUS=opening the data directory");

            assertThat(terminate(member)).as(Files.readString(folder.resolve("log"))).isZero();
            assertThat(systemd.through("STOPPING=1")).isNotEmpty();
        }
    }

    @Test
    void aMemberStartsAndStopsWhileNobodyReadsItsLog() throws Exception {
        try (var systemd = NotifySocket.open()) {
            ProcessBuilder builder = command(systemd);
            builder.command().add("--log-outputs=stdout");
            // Fills the pipe first.
            builder.command()
                    .addAll(0, List.of("sh", "-c", "head -c 65536 /dev/zero; exec \"$@\"", "sh"));
            Process member = builder.redirectError(folder.resolve("log").toFile()).start();
            started.add(member);

            assertThat(systemd.through("READY=1")).isNotEmpty();

            // `Process.destroy` would close the pipe.
            assertThat(member.toHandle().destroy()).isTrue();
            assertThat(member.waitFor(4, TimeUnit.MINUTES)).as("ended in time").isTrue();
            assertThat(member.exitValue()).isZero();
        }
    }

    private static int terminate(Process process) throws InterruptedException {
        process.destroy();
        assertThat(process.waitFor(4, TimeUnit.MINUTES)).as("ended in time").isTrue();
        return process.exitValue();
    }

    private Process start(NotifySocket systemd) throws IOException {
        ProcessBuilder builder = command(systemd);
        builder.redirectErrorStream(true).redirectOutput(folder.resolve("log").toFile());
        Process process = builder.start();
        started.add(process);
        return process;
    }

    private ProcessBuilder command(NotifySocket systemd) {
        String clientUrl = "http://127.0.0.1:" + ServerPorts.next();
        String peerUrl = "http://127.0.0.1:" + ServerPorts.next();
        var builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        StoreMain.class.getName(),
                        "--data-dir=" + folder.resolve("data"),
                        "--listen-client-urls=" + clientUrl,
                        "--advertise-client-urls=" + clientUrl,
                        "--listen-peer-urls=" + peerUrl,
                        "--initial-advertise-peer-urls=" + peerUrl,
                        "--initial-cluster=default=" + peerUrl);
        builder.environment().put("NOTIFY_SOCKET", systemd.name());
        builder.environment().put("ROCKSDB_SHAREDLIB_DIR", folder.toString());
        return builder;
    }
}
