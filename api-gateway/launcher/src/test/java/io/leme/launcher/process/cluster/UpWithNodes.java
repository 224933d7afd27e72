package io.leme.launcher.process.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.launcher.LemeMain;
import io.leme.launcher.process.JavaCommand;
import io.leme.launcher.process.Kubectl;
import io.leme.launcher.process.KubectlStory;
import io.leme.launcher.process.LoggedProcess;
import io.leme.launcher.process.SharedKeys;
import io.leme.launcher.process.Transcript;
import io.leme.testbed.cluster.ServerProcess;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// `leme up --nodes 3` as a process, and the programs that a test runs against it.
final class UpWithNodes implements AutoCloseable {
    private static final List<String> REAL_COMPONENTS =
            List.of("kube-controller-manager", "kube-scheduler");

    private final Path folder;
    private final LoggedProcess leme;
    private final Kubectl kubectl;
    private final List<ServerProcess> real = new ArrayList<>();

    private UpWithNodes(Path folder, LoggedProcess leme) {
        this.folder = folder;
        this.leme = leme;
        this.kubectl = client(System.getProperty("leme.kubectl", "kubectl"));
    }

    /// Returns when the cluster is ready.
    static UpWithNodes start(Path folder) throws IOException {
        List<String> command =
                JavaCommand.of(
                        LemeMain.class,
                        "up",
                        "--nodes=3",
                        "--data-dir=" + folder.resolve("data"),
                        "--gateway-port=0",
                        "--client-port=0",
                        "--peer-port=0");
        SharedKeys.in(folder.resolve("data/pki"));
        var cluster =
                new UpWithNodes(folder, new LoggedProcess(new ProcessBuilder(command), folder));
        try {
            cluster.leme.awaitLog("Stop with Ctrl-C.");
            Files.copy(folder.resolve("data/kubeconfig"), folder.resolve("kubeconfig"));
            return cluster;
        } catch (IOException | AssertionError failure) {
            cluster.close();
            throw failure;
        }
    }

    /// A file or folder among the resources of these tests.
    static Path resource(String name) {
        try {
            return Path.of(requireNonNull(UpWithNodes.class.getResource(name)).toURI());
        } catch (URISyntaxException broken) {
            throw new AssertionError(broken);
        }
    }

    /// A program that finds the cluster as `kubectl` does.
    Kubectl client(String program) {
        return new Kubectl(program, folder, folder.resolve("kubeconfig"));
    }

    /// The output of a command of `kubectl` that has to succeed.
    String kubectl(String command) throws IOException, InterruptedException {
        Kubectl.Result result = kubectl.run(command);
        assertThat(result.code()).as("kubectl %s: %s", command, result.output()).isZero();
        return result.output();
    }

    void tell(String transcript, Map<String, String> names)
            throws IOException, InterruptedException {
        try (var story = new KubectlStory(kubectl, folder, names)) {
            story.tell(Transcript.parse(Files.readString(resource(transcript))));
        }
    }

    /// Returns when the built-in components stand by.
    void startRealComponents() throws IOException {
        startReal(
                "kube-controller-manager",
                "--use-service-account-credentials",
                "--flex-volume-plugin-dir=" + folder.resolve("plugins"),
                "--horizontal-pod-autoscaler-sync-period=2s");
        startReal("kube-scheduler");
        REAL_COMPONENTS.forEach(name -> leme.awaitLog("The built-in " + name + " stands by"));
    }

    /// Returns when the leases have expired, and the built-in components work again.
    void killRealComponents() {
        real.forEach(ServerProcess::kill);
        REAL_COMPONENTS.forEach(name -> leme.awaitLog("The built-in " + name + " takes over"));
    }

    /// The errors and stack traces in the log. Other warnings may only mean a slow machine.
    List<String> complaints() throws IOException {
        return leme.log()
                .lines()
                .filter(line -> line.matches(".*(ERROR|\tat |Exception).*"))
                .toList();
    }

    private void startReal(String program, String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(program, "--secure-port=0"));
        command.add("--kubeconfig=" + folder.resolve("data/kubeconfig"));
        command.addAll(List.of(flags));
        real.add(ServerProcess.start(command, folder.resolve(program + ".log")));
    }

    @Override
    public void close() {
        real.forEach(ServerProcess::kill);
        leme.kill();
    }
}
