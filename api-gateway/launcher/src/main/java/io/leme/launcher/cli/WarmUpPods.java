package io.leme.launcher.cli;

import static io.leme.launcher.cli.WarmUpClient.JSON;
import static io.leme.launcher.cli.WarmUpClient.NAMESPACE;
import static io.leme.launcher.cli.WarmUpClient.PROTOBUF;

import io.leme.machinery.meta.BundledText;
import java.io.IOException;

/// Creates, updates and deletes pods.
final class WarmUpPods {
    private static final String ACCOUNT =
            """
            {"apiVersion":"v1","kind":"ServiceAccount","metadata":{"name":"web"}}
            """;
    private static final String RUNNING =
            """
            {"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}
            """;

    /// Every n-th pod is also read, updated and patched.
    private static final int CHANGED_EVERY = 4;

    private final String podText = BundledText.read(WarmUpPods.class, "warm-up-pod.json");
    private final WarmUpClient client;
    private final String ownerUid;

    WarmUpPods(WarmUpClient client) throws IOException, InterruptedException {
        this.client = client;
        client.create(NAMESPACE + "serviceaccounts", ACCOUNT);
        ownerUid = client.get(NAMESPACE + "serviceaccounts/web").at("/metadata/uid").asText();
    }

    /// Creates and deletes the given number of pods while a watch is open.
    void round(int pods) throws IOException, InterruptedException {
        try (var _ = client.watch(NAMESPACE + "pods?watch=true", PROTOBUF)) {
            WarmUpClient.inParallel(pods, this::createAndDelete);
        }
    }

    private void createAndDelete(int number) throws IOException, InterruptedException {
        String name = "web-" + number;
        String path = NAMESPACE + "pods/" + name;
        client.create(NAMESPACE + "pods", podText.formatted(name, ownerUid));
        if (number % CHANGED_EVERY == 0) {
            client.send("PUT", path, JSON, client.send("GET", path, JSON));
            client.patch(path + "/status", RUNNING);
        }
        client.send("DELETE", path, PROTOBUF);
    }
}
