package io.leme.launcher.process.badday;

import static io.leme.fixtures.Eventually.eventually;

import io.leme.common.lifecycle.Closer;
import io.leme.launcher.LemeMain;
import io.leme.launcher.process.JavaCommand;
import io.leme.launcher.process.LoggedProcess;
import io.leme.launcher.process.RawClient;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.testbed.cluster.ServerPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// `leme up --workers` as a process on loopback.
record LemeWithWorkers(ApiTransport api) implements StoryCluster {
    static LemeWithWorkers start(Path folder, Closer closer) throws Exception {
        List<String> command =
                JavaCommand.of(
                        LemeMain.class,
                        "up",
                        "--workers",
                        "--emulated-version=" + RELEASE,
                        "--disable-force-detach-on-timeout",
                        "--bind-address=127.0.0.1",
                        "--data-dir=" + folder.resolve("data"),
                        "--secure-port=" + ServerPorts.next(),
                        "--client-port=" + ServerPorts.next(),
                        "--peer-port=" + ServerPorts.next());
        closer.add(new LoggedProcess(new ProcessBuilder(command), folder))
                .awaitLog("Leme is ready");
        String kubeconfig = Files.readString(folder.resolve("data/kubeconfig"));
        var leme = new LemeWithWorkers(new HttpApiTransport(closer.add(RawClient.of(kubeconfig))));
        // The add-ons would put pods on the nodes of the stories.
        ApiClient client = leme.client();
        for (ApiKind kind : List.of(ApiKind.DAEMON_SET, ApiKind.DEPLOYMENT)) {
            eventually(() ->
                    client.list(kind, "kube-system", LabelSelector.EVERYTHING).stream()
                            .anyMatch(client::delete));
        }
        eventually(() -> client.list(ApiKind.POD, "", LabelSelector.EVERYTHING).isEmpty());
        return leme;
    }
}
