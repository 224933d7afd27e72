package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.launcher.keys.KeyCluster.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.kv.PutOptions;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.testbed.cluster.EtcdProcess;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Release 0.6 also kept keys in etcd.
@Tag("process")
class KeysOnEtcdTest {
    @Test
    void keysStayUntouchedAndAreServedAfterAnImport(@TempDir Path folder) throws Exception {
        Path snapshot = folder.resolve("etcd.db");
        try (var etcd = EtcdProcess.start(folder);
                var client = LemeClient.builder().endpoints(etcd.endpoint()).build();
                var gateway = new ConfiguredGateway(folder.resolve("gateway"), etcd.endpoint())) {
            String uid =
                    json(gateway.send(
                                    "POST",
                                    "/api/v1/namespaces",
                                    "{\"metadata\":{\"name\":\"shop\"}}"))
                            .at("/metadata/uid")
                            .asText();
            String space =
                    new SpaceLayout(SpaceLayout.root("/registry"), uid).space().toStringUtf8();
            var attached = PutOptions.standard().withLease(client.leases().grant(3600, 107).id());
            client.kv().put(utf8(space + "offset"), utf8("100"));
            client.kv().put(utf8(space + "l/0000000000000007"), utf8("3600"), attached);
            client.kv().put(utf8(space + "k/items"), utf8("3"), attached);

            for (String method : List.of("GET", "PUT", "DELETE")) {
                assertThat(gateway.send(method, "/kv/shop/items", "").body())
                        .contains("keys need Leme's store", "leme import etcd-snapshot");
            }
            var member =
                    new SnapshotDownload.Member(
                            URI.create(etcd.endpoint()),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty());
            new SnapshotDownload(member).to(snapshot);
        }

        try (var store = TestStore.importing(snapshot, folder.resolve("store"));
                var gateway = new ConfiguredGateway(folder.resolve("gateway"), store.endpoint())) {
            assertThat(gateway.get("/kv/shop/items").body()).isEqualTo("3");
            json(gateway.send("DELETE", "/leases/shop/7", ""));
            assertThat(gateway.get("/kv/shop/items").statusCode()).isEqualTo(404);
        }
    }
}
