package io.leme.launcher.cli;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.launcher.cli.WarmUpClient.JSON;
import static io.leme.launcher.cli.WarmUpClient.NAMESPACE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.client.LemeClient;
import io.leme.client.config.TlsMaterial;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.Txn;
import io.leme.client.watch.WatchRequest;
import io.leme.common.lifecycle.Closer;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;

/// Puts, updates, reads and watches keys through gRPC, with the token of a service account.
final class WarmUpKeys {
    private static final String BINDINGS =
            "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings";
    private static final String ACCOUNT =
            """
            {"apiVersion":"v1","kind":"ServiceAccount","metadata":{"name":"keys"}}
            """;
    private static final String BINDING =
            """
            {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding",
             "metadata":{"name":"keys"},"roleRef":{"kind":"ClusterRole","name":"leme:keys"},
             "subjects":[{"kind":"ServiceAccount","name":"keys"}]}
            """;
    private static final ByteSequence VALUE = utf8("a value ".repeat(250));

    private final LemeClient client;

    WarmUpKeys(ScratchCluster cluster, WarmUpClient admin, Closer closer)
            throws IOException, InterruptedException {
        admin.create(NAMESPACE + "serviceaccounts", ACCOUNT);
        admin.create(BINDINGS, BINDING);
        String path = NAMESPACE + "serviceaccounts/keys/token";
        byte[] answer = admin.send("POST", path, JSON, "{}".getBytes(UTF_8));
        client =
                closer.add(
                        LemeClient.builder()
                                .endpoints(cluster.url())
                                .tls(
                                        TlsMaterial.trusting(
                                                cluster.keys().folder().authorityCertificate()))
                                .user(
                                        "keys",
                                        JsonText.parseStored(answer).at("/status/token").asText())
                                .build());
    }

    /// Creates and updates the given number of keys, whose lease then deletes them.
    void round(int keys) throws IOException, InterruptedException {
        var all = WatchRequest.of(KeyRange.prefix(utf8("key-"))).withPrevious(true);
        try (var _ = client.watches().watch(all, _ -> {}, _ -> {})) {
            long lease = client.leases().grant(WarmUpClient.TIMEOUT.toSeconds()).id();
            var leased = PutOptions.standard().withLease(lease);
            WarmUpClient.inParallel(keys, number -> write(utf8("key-" + number), leased));
            var _ = client.leases().revoke(lease);
        }
    }

    private void write(ByteSequence key, PutOptions options) {
        var _ = client.kv().put(key, VALUE, options);
        long revision = client.kv().get(key).first().orElseThrow().modRevision();
        var update =
                Txn.when(Compare.unchangedSince(key, revision))
                        .then(Operation.put(key, VALUE, options))
                        .otherwise(Operation.get(key));
        var _ = client.kv().txn(update);
    }
}
