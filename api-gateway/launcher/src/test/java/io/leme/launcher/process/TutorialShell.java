package io.leme.launcher.process;

import static io.leme.fixtures.Eventually.assertEventually;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.launcher.BackupMain;
import io.leme.launcher.GatewayMain;
import io.leme.launcher.LemeMain;
import io.leme.launcher.TerminalMain;
import io.leme.store.ImportMain;
import io.leme.store.PromoteMain;
import io.leme.store.SnapshotMain;
import io.leme.store.StoreMain;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Runs command lines with bash in one folder, and keeps their variables and functions.
///
/// `./leme` in that folder starts the classes of this test run, so nothing is built. Its servers
/// listen on free ports, which appear in commands and output as the default ports that they stand
/// for.
final class TutorialShell implements AutoCloseable {
    private static final long LONGEST_MINUTES = 4;

    private static final String RUN =
            "eval \"$3\"; set -a; eval \"$1\"; code=$?; (export -p; declare -f) >$2; exit $code";

    private static final Pattern PORT = Pattern.compile("(?<=[: ])(2[3-6](79|80)|6443)\\b");

    private final Map<String, Integer> ports = new HashMap<>();
    private final int gatewayPort = portFor("6443");
    private final int clientPort = portFor("2379");
    private final int peerPort = portFor("2380");
    private final List<Job> jobs = new ArrayList<>();
    private final Path folder;

    TutorialShell(Path folder) throws IOException {
        this.folder = folder;
        Path leme = Files.writeString(folder.resolve("leme"), launcher());
        assertThat(leme.toFile().setExecutable(true)).isTrue();
        Files.writeString(
                folder.resolve("variables"), "export ETCDCTL_ENDPOINTS=localhost:" + clientPort);
    }

    /// A command line that was started. Both of its output streams are one.
    final class Job {
        private final Process process;
        private final Path output;

        private Job(Process process, Path output) {
            this.process = process;
            this.output = output;
        }

        String output() throws IOException {
            return Files.readString(output)
                    .replace("localhost:" + gatewayPort, "localhost:6443")
                    .replace("localhost:" + clientPort, "localhost:2379");
        }

        boolean isRunning() {
            return process.isAlive();
        }

        int exitCode() throws InterruptedException {
            assertThat(process.waitFor(LONGEST_MINUTES, TimeUnit.MINUTES)).as("in time").isTrue();
            return process.exitValue();
        }

        /// Ends the command in an orderly way, as Ctrl-C does, and waits for its end.
        void interrupt() throws InterruptedException {
            process.descendants().forEach(ProcessHandle::destroy);
            var _ = exitCode();
        }

        /// The processes that the command has started, each before its own children.
        List<ProcessHandle> processes() {
            return process.descendants().toList();
        }

        private void kill() {
            List<ProcessHandle> all = process.descendants().toList();
            all.forEach(ProcessHandle::destroyForcibly);
            // The folder is deleted next, and a server must not write into it meanwhile.
            all.forEach(each -> each.onExit().join());
            process.destroyForcibly();
        }
    }

    /// Starts a command whose variables later commands get.
    Job start(String line) throws IOException {
        return start(line, "variables");
    }

    /// Starts a command that runs beside later ones, as in a terminal of its own.
    Job startBeside(String line) throws IOException {
        return start(line, "/dev/null");
    }

    /// Starts such a command, and waits until its output passes the assertion.
    Job await(String line, Consumer<String> assertion) throws IOException {
        Job job = startBeside(line);
        assertEventually(() -> {
            if (job.isRunning()) {
                assertion.accept(job.output());
            }
        });
        assertThat(job.isRunning()).as("%s runs on: %s", line, job.output()).isTrue();
        return job;
    }

    private Job start(String line, String variablesTo) throws IOException {
        Path output = Files.createTempFile(folder, "command", ".out");
        assertThat(line)
                .as("stays on this machine")
                .doesNotContainPattern("://(?!localhost:|127\\.0\\.0\\.1:)");
        String onOwnPorts =
                PORT.matcher(line).replaceAll(port -> Integer.toString(portFor(port.group())));
        // The shell does not read the file itself, because the next command may be rewriting it.
        String variables = Files.readString(folder.resolve("variables"));
        var builder =
                new ProcessBuilder("bash", "-c", RUN, "bash", onOwnPorts, variablesTo, variables);
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(List.of("PATH"));
        environment.merge("PATH", ".:", (path, here) -> here + path);
        environment.put("HOME", folder.toString());
        // The clients end before their garbage matters.
        environment.put("GOGC", "off");
        // The library of RocksDB is unpacked there.
        environment.put("ROCKSDB_SHAREDLIB_DIR", folder.toString());
        builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        jobs.add(new Job(builder.start(), output));
        return jobs.getLast();
    }

    private int portFor(String shown) {
        return ports.computeIfAbsent(shown, _ -> ServerPorts.next());
    }

    private String launcher() {
        return """
        #!/usr/bin/env bash
        client=http://localhost:%1$d peer=http://127.0.0.1:%2$d
        case $1 in
          store) for flag in --{listen,advertise}-client-urls=$client \\
              --{listen,initial-advertise}-peer-urls=$peer --initial-cluster=default=$peer; do
              [[ $* == *${flag%%%%=*}* ]] || set -- "$@" "$flag"
            done
            exec %4$s "${@:2}" ;;
          gateway) exec %7$s "${@:2}" --secure-port=%3$d ;;
          snapshot) exec %8$s "${@:2}" ;;
          import) exec %9$s "${@:2}" ;;
          promote) exec %10$s "${@:2}" ;;
          up) exec %5$s "$@" --client-port=%1$d --peer-port=%2$d --gateway-port=%3$d ;;
          env) exec %5$s "$@" ;;
          backup | restore) exec %11$s "$@" ;;
          *) exec %6$s "$@" ;;
        esac
        """
                .formatted(
                        clientPort,
                        peerPort,
                        gatewayPort,
                        java(StoreMain.class),
                        java(LemeMain.class),
                        java(TerminalMain.class),
                        java(GatewayMain.class),
                        java(SnapshotMain.class),
                        java(ImportMain.class),
                        java(PromoteMain.class),
                        java(BackupMain.class));
    }

    private static String java(Class<?> main) {
        return JavaCommand.of(main).stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(joining(" "));
    }

    @Override
    public void close() {
        jobs.stream().filter(Job::isRunning).forEach(Job::kill);
    }
}
