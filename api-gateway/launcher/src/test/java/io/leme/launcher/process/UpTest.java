package io.leme.launcher.process;

import static io.leme.fixtures.Eventually.assertEventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.leme.common.cli.CommandLine;
import io.leme.fixtures.NotifySocket;
import io.leme.fixtures.Programs;
import io.leme.launcher.LemeMain;
import io.leme.launcher.cli.CommandRunner;
import io.leme.launcher.cli.EnvCommand;
import io.leme.launcher.cli.UpCommand;
import io.leme.launcher.command.GatewayCommands;
import io.leme.launcher.flag.UpSettings;
import io.leme.testbed.cluster.ServerPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `leme up` as a process, and `leme env`. [TutorialTest] starts `leme up` again on its data.
class UpTest {
    private static final long LONGEST_SECONDS = 240;

    @TempDir Path folder;
    private final List<Process> started = new ArrayList<>();
    private final List<String> ports =
            List.of(
                    "--gateway-port=" + ServerPorts.next(),
                    "--client-port=" + ServerPorts.next(),
                    "--peer-port=" + ServerPorts.next());

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);
    private NotifySocket systemd;

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
        if (systemd != null) {
            systemd.close();
        }
    }

    @Test
    @Tag("process")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "notifies systemd")
    void oneCommandGivesAStoreAndAGateway() throws Exception {
        Programs.require("kubectl", "etcdctl");
        systemd = NotifySocket.open();
        Process first = up("first");
        assertThat(Files.readString(folder.resolve("first.out")))
                .contains("Leme is ready", "Kubernetes API  https://localhost:", "etcd API")
                .contains("eval \"$(./leme env --data-dir '" + data() + "')\"");
        assertThat(systemd.through("READY=1"))
                .startsWith("STATUS=making keys", "STATUS=starting the store")
                .last(STRING)
                .startsWith("READY=1|STATUS=serving at https://localhost:");
        Map<String, String> settings = env();
        assertThat(shell("kubectl create configmap kept --from-literal=a=1", settings))
                .isEqualTo("configmap/kept created\n");

        assertThat(
                        shell(
                                "etcdctl get /registry/configmaps/default/kept --print-value-only",
                                settings))
                .startsWith("{\"kind\":\"ConfigMap\",\"apiVersion\":\"v1\",\"metadata\":{");
        assertThat(shell("etcdctl put a b", settings)).contains("etcdserver: permission denied");

        assertThat(leme("second", "up", "--data-dir=" + data()).waitFor()).isEqualTo(1);
        assertThat(Files.readString(folder.resolve("second.err")))
                .isEqualTo(
                        "leme up: %s is in use by process %d; stop that one, or choose another"
                                        .formatted(data(), first.pid())
                                + " --data-dir\n");

        first.destroy();
        assertThat(first.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(first.exitValue()).isZero();
        assertThat(logButForSlowness("first"))
                .noneMatch(line -> line.matches(".*(WARN|ERROR|\tat |Exception).*"))
                .last(STRING)
                .endsWith(" - Stopped");
    }

    @Test
    void everythingWrongIsSaidAtOnce() {
        int code =
                new CommandRunner(out, out)
                        .run(
                                new UpCommand(out, out),
                                UpSettings.commandLine(
                                        List.of("--colour=red", "--client-port=70000", "now")));

        assertThat(code).isEqualTo(2);
        assertThat(printed.toString(UTF_8))
                .isEqualTo(
                        """
                        leme up: 3 problems:
                          - unknown flag --colour
                          - 'now' is not a valid flag
                          - --client-port: 70000 is not a port
                        Try: leme up --help
                        """);
    }

    @Test
    void envNeedsADataDirectory() {
        assertThat(runEnv()).isEqualTo(1);
        assertThat(printed.toString(UTF_8))
                .startsWith("leme env: " + data() + " is not a data directory of 'leme up'");
    }

    /// Starts and waits until it is ready.
    private Process up(String name) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("up", "--data-dir=" + data()));
        arguments.addAll(ports);
        Process process = leme(name, arguments.toArray(String[]::new));
        assertEventually(() -> {
            String output = Files.readString(folder.resolve(name + ".out"));
            assertThat(output).contains("Stop with Ctrl-C.");
        });
        return process;
    }

    /// The lines of a log without those that only tell how slow the machine is.
    private List<String> logButForSlowness(String name) throws IOException {
        return Files.readAllLines(folder.resolve(name + ".err")).stream()
                .filter(line -> !line.contains(" - slow request: "))
                .toList();
    }

    private int runEnv() {
        return new CommandRunner(out, out)
                .run(
                        new EnvCommand(out, Map.of()),
                        CommandLine.parse(GatewayCommands.ENV, List.of("--data-dir=" + data())));
    }

    private Map<String, String> env() {
        assertThat(runEnv()).isZero();
        Map<String, String> settings = new HashMap<>();
        for (String line : printed.toString(UTF_8).lines().toList()) {
            assertThat(line).matches("export [A-Z_]+='[^']+'");
            String[] parts = line.substring("export ".length()).split("=", 2);
            settings.put(parts[0], parts[1].substring(1, parts[1].length() - 1));
        }
        // A current etcdctl warns of ETCDCTL_API, and 3 is its default since etcdctl 3.4.
        assertThat(settings)
                .containsKeys("KUBECONFIG", "ETCDCTL_ENDPOINTS")
                .doesNotContainKey("ETCDCTL_API");
        return settings;
    }

    private Process leme(String name, String... arguments) throws IOException {
        List<String> command = JavaCommand.of(LemeMain.class, arguments);
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectOutput(folder.resolve(name + ".out").toFile())
                        .redirectError(folder.resolve(name + ".err").toFile());
        // The library of RocksDB is unpacked there.
        Path libraries = Files.createDirectories(folder.resolve(name + "-libraries"));
        builder.environment().put("ROCKSDB_SHAREDLIB_DIR", libraries.toString());
        builder.environment().put("NOTIFY_SOCKET", systemd.name());
        Process process = builder.start();
        started.add(process);
        return process;
    }

    /// Runs a command to its end; both of its output streams are one.
    private String shell(String line, Map<String, String> settings) throws Exception {
        var builder = new ProcessBuilder(line.split(" ")).directory(folder.toFile());
        builder.environment().putAll(settings);
        builder.environment().put("HOME", folder.toString());
        Path output = Files.createTempFile(folder, "shell", ".out");
        Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        assertThat(process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS)).as(line).isTrue();
        return Files.readString(output);
    }

    private Path data() {
        return folder.resolve("data");
    }
}
