package io.leme.launcher.process;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.FreePorts;
import io.leme.launcher.LemeMain;
import io.leme.launcher.TerminalMain;
import io.leme.store.StoreMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Runs command lines with bash in one folder, and keeps variables from one to the next.
///
/// `./leme` in that folder starts the classes of this test run, so nothing is built. Its servers
/// listen on free ports, which appear in commands and output as the default ports that they stand
/// for.
final class TutorialShell implements AutoCloseable {
    private static final long LONGEST_MINUTES = 4;

    private static final String RUN =
            ". ./variables; set -a; eval \"$1\"; code=$?; export -p > \"$2\"; exit $code";

    private final int gatewayPort = FreePorts.take();
    private final int clientPort = FreePorts.take();
    private final int peerPort = FreePorts.take();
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

    private Job start(String line, String variablesTo) throws IOException {
        Path output = Files.createTempFile(folder, "command", ".out");
        String onOwnPorts =
                line.replace(":6443", ":" + gatewayPort).replace(":2379", ":" + clientPort);
        var builder = new ProcessBuilder("bash", "-c", RUN, "bash", onOwnPorts, variablesTo);
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(List.of("PATH"));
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

    private String launcher() {
        return """
        #!/usr/bin/env bash
        client=http://localhost:%1$d peer=http://localhost:%2$d
        case $1 in
          store) (($# == 1)) || exec %4$s "${@:2}"
            exec %4$s --initial-cluster=default=$peer \\
            --listen-client-urls=$client --advertise-client-urls=$client \\
            --listen-peer-urls=$peer --initial-advertise-peer-urls=$peer ;;
          up) exec %5$s "$@" --client-port=%1$d --peer-port=%2$d --gateway-port=%3$d ;;
          env) exec %5$s "$@" ;;
          *) exec %6$s "$@" ;;
        esac
        """
                .formatted(
                        clientPort,
                        peerPort,
                        gatewayPort,
                        java(StoreMain.class),
                        java(LemeMain.class),
                        java(TerminalMain.class));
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
