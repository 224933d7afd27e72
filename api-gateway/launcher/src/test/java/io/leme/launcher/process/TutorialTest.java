package io.leme.launcher.process;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.fixtures.Programs;
import io.leme.launcher.cli.InProcessCluster;
import io.leme.launcher.process.TutorialShell.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the examples of the README, the tutorial and the pages on keys and REST, and compares what
/// they print with the page.
class TutorialTest {
    private static final String TUTORIAL = "docs/tutorial.md";
    private static final String REST = "docs/rest.md";

    @Test
    @Tag("process")
    void everyCommandPrintsWhatThePageShows(@TempDir Path folder) throws Exception {
        Programs.require("kubectl", "etcdctl");
        runPage(TUTORIAL, folder);
    }

    @Test
    @Tag("process")
    void everyCallForKeysPrintsWhatThePageShows(@TempDir Path folder) throws Exception {
        Programs.require("curl", "etcdctl", "kubectl");
        runPage("docs/keys.md", folder);
    }

    /// The folder's name has characters that curl's options have to escape.
    @Test
    @Tag("process")
    void everyCallOfCurlPrintsWhatThePageShows(@TempDir Path folder) throws Exception {
        Programs.require("curl");
        runPage(REST, Files.createDirectory(folder.resolve("my \"work\":1")));
    }

    @Test
    @Tag("process")
    void theClusterOfTheReadmeSurvivesItsLeaderAndEndsWithItsCommand(@TempDir Path folder)
            throws Exception {
        Programs.require("curl", "etcdctl", "kubectl");
        try (var shell = new TutorialShell(folder)) {
            Job server =
                    startAndAwaitOutput(
                            shell,
                            new ShownCommand(
                                    "./leme up --members 3",
                                    List.of("...", "Leme is ready (...).")));
            List<ShownCommand> commands = ShownCommand.allOn("README.md");
            assertThat(commands).anyMatch(command -> command.line().startsWith("kill -9"));
            for (ShownCommand command : commands) {
                runClient(shell, command);
            }
            assertEventually(() ->
                    assertThat(server.output())
                            .containsSubsequence("killed by signal 9", "serves again"));

            List<ProcessHandle> all = server.processes();
            assertThat(all).hasSize(4);
            all.getFirst().destroyForcibly();
            // A process that has ended and waits for init has no command.
            assertEventually(
                    () -> assertThat(all).allMatch(each -> each.info().command().isEmpty()));
        }
    }

    @Test
    @Tag("server")
    void theJavaOfTheReadmePrintsWhatItsCommentsSay(@TempDir Path folder) throws Exception {
        ShownJava example = ShownJava.firstOn("README.md");

        Path data = folder.resolve("data");
        try (var cluster = new InProcessCluster(data)) {
            var variables =
                    Map.of(
                            "ETCDCTL_ENDPOINTS",
                            cluster.client().url(),
                            "ETCDCTL_CACERT",
                            data.resolve("pki/ca.crt").toString(),
                            "ETCDCTL_CERT",
                            data.resolve("pki/admin.crt").toString(),
                            "ETCDCTL_KEY",
                            data.resolve("pki/admin.key").toString());
            assertThat(example.run(LemeClient.builder().environment(variables).build(), folder))
                    .isNotEmpty()
                    .isEqualTo(example.comments());
        }
    }

    @Test
    void onlyAgesAndOmittedOutputMayDiffer() {
        var command = new ShownCommand("kubectl get all", List.of("...", "web   3/3   9s", "^C"));

        assertThat(command.shows("NAME\nweb  3/3  2m5s\n")).isTrue();
        assertThat(command.shows("NAME\nweb  2/3  9s\n")).isFalse();
        assertThat(command.shows("NAME\nweb  3/3  9s\nWarning: more\n")).isFalse();
    }

    private static void runPage(String page, Path folder) throws Exception {
        List<ShownCommand> commands = ShownCommand.allOn(page);
        assertThat(commands).hasSizeGreaterThan(20);

        try (var shell = new TutorialShell(folder)) {
            Job server = startAndAwaitOutput(shell, commands.getFirst());
            for (ShownCommand command : commands.subList(1, commands.size())) {
                if (command.startsServer()) {
                    server.interrupt();
                    server = startAndAwaitOutput(shell, command);
                } else {
                    runClient(shell, command);
                }
            }
        }
    }

    private static void runClient(TutorialShell shell, ShownCommand command) throws Exception {
        if (command.isInterrupted()) {
            startAndAwaitOutput(shell, command).interrupt();
        } else if (command.line().matches("(kubectl get|cat|./leme status).*")) {
            // Controllers and caches follow a write faster than a reader types, but not at once.
            assertEventually(() -> run(shell, command));
        } else {
            run(shell, command);
        }
    }

    private static void run(TutorialShell shell, ShownCommand command) throws Exception {
        Job job = shell.start(command.line());
        int code = job.exitCode();
        assertShows(command, job.output());
        assertThat(code).as("exit code of %s", command.line()).isEqualTo(command.exitCode());
    }

    private static Job startAndAwaitOutput(TutorialShell shell, ShownCommand command)
            throws IOException {
        return shell.await(command.line(), output -> assertShows(command, output));
    }

    private static void assertShows(ShownCommand command, String printed) {
        assertThat(command.shows(printed))
                .as(
                        "%s printed%n%s%n--- and the page shows%n%s",
                        command.line(), printed, String.join("\n", command.output()))
                .isTrue();
    }
}
