package io.leme.bench.history;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.client.LemeClient;
import io.leme.store.StoreServer;
import io.leme.store.config.StoreSettings;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.body.StoredPods;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.ApiCaller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/// A directory with the data of a `leme up` whose store has a long history.
///
/// @param javaOptions of `leme up`
record HistoryDirectory(Path root, List<String> javaOptions) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PODS_PER_DEPLOYMENT = 50;
    private static final int DEPLOYMENTS_PER_NAMESPACE = 10;

    /// Writes the history, unless the directory has it from an earlier run.
    WrittenHistory prepare(WrittenHistory.Size plan) throws IOException, InterruptedException {
        Path description = root.resolve("history.json");
        if (Files.exists(description)) {
            WrittenHistory kept = JSON.readValue(description.toFile(), WrittenHistory.class);
            if (!kept.plan().equals(plan)) {
                throw new IOException(root + " has another history: " + kept.plan());
            }
            return kept;
        }
        if (Files.exists(root.resolve("up"))) {
            throw new IOException(root + " has a history that was not finished; delete it");
        }
        Files.createDirectories(root);
        WrittenHistory written = write(plan, templates(plan));
        JSON.writeValue(description.toFile(), written);
        return written;
    }

    /// The controllers are off, because they would delete pods whose nodes don't exist.
    LocalApiServer start() throws IOException, InterruptedException {
        return LocalApiServer.upIn(
                root.resolve("up"), javaOptions, "--history-retention=3650d", "--controllers=");
    }

    Path store() {
        return root.resolve("up/store");
    }

    private List<StoredPods> templates(WrittenHistory.Size plan)
            throws IOException, InterruptedException {
        List<StoredPods> templates = new ArrayList<>();
        int deployments = Math.ceilDiv(plan.pods(), PODS_PER_DEPLOYMENT);
        try (LocalApiServer server = start();
                ApiCaller api = server.endpoint().connect()) {
            while (templates.size() < deployments) {
                BenchNamespace namespace = BenchNamespace.create(api);
                for (int i = 0;
                        i < DEPLOYMENTS_PER_NAMESPACE && templates.size() < deployments;
                        i++) {
                    templates.add(StoredPods.create(namespace, templates.size()));
                }
            }
        }
        return templates;
    }

    /// Runs the store in this process, without the gateway, the network and syncs of the log.
    private WrittenHistory write(WrittenHistory.Size plan, List<StoredPods> templates)
            throws IOException, InterruptedException {
        try (StoreServer store =
                StoreServer.start(
                        storeSettings(),
                        (reason, cause) ->
                                System.err.println("the store halts: " + reason + ": " + cause))) {
            store.ready().get();
            try (LemeClient client =
                    LemeClient.builder()
                            .endpoints(store.openInProcess("leme-gateway"))
                            .executor(Runnable::run)
                            .requestTimeout(Duration.ofMinutes(1))
                            .build()) {
                return new HistoryWriter(client, plan, templates).write();
            }
        } catch (ExecutionException e) {
            throw new IOException("the store did not get ready: " + e.getCause(), e);
        }
    }

    private StoreSettings storeSettings() {
        String client = "http://127.0.0.1:0";
        String peer = "http://localhost:0";
        List<String> flags =
                List.of(
                        "--name=leme",
                        "--data-dir=" + store(),
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=leme=" + peer,
                        "--initial-cluster-token=leme-up",
                        "--warning-unary-request-duration=1m",
                        "--snapshot-catchup-entries=0",
                        "--unsafe-no-fsync");
        return ((StoreSettings.Request.Start) StoreSettings.parse(flags, Map.of())).settings();
    }
}
