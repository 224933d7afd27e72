package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyValue;
import io.leme.gateway.storage.etcd.EtcdExpiringKeys;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway with the flags about services, on a real store.
@Tag("server")
class ServiceFlagsTest {
    private static final String ADDRESS = "2001:db8::5";
    private static final ByteSequence LEASE =
            ByteSequence.utf8("/registry/masterleases/" + ADDRESS);
    private static final String SERVICES = "/api/v1/namespaces/default/services";

    @TempDir Path folder;

    @Test
    void aGatewayOfAnIpv6ClusterIsAnEndpointForAsLongAsItRuns() throws Exception {
        try (var store = new TestStore(folder.resolve("store"))) {
            try (var gateway =
                    new ConfiguredGateway(
                            folder.resolve("gateway"),
                            store.endpoint(),
                            "--bind-address=127.0.0.1",
                            "--advertise-address=" + ADDRESS,
                            "--service-cluster-ip-range=fd00::/108,10.0.0.0/24",
                            "--service-node-port-range=400-499",
                            "--kubernetes-service-node-port=443")) {
                assertThat(gateway.get(SERVICES + "/kubernetes").body())
                        .contains("\"clusterIP\":\"fd00::" + "1\"", "\"nodePort\":443");
                assertThat(gateway.get("/apis/coordination.k8s.io/v1/leases").body())
                        .contains("apiserver.kubernetes.io/identity");
                assertThat(endpoints(store)).contains(ADDRESS);
                assertThat(store.client().kv().get(LEASE).first().orElseThrow().lease())
                        .isNotZero();
                assertOldServiceGetsFamilies(store, gateway);
            }

            assertThat(endpoints(store)).doesNotContain(ADDRESS);
            assertThat(store.client().kv().get(LEASE).first()).isEmpty();
            assertKeyOutlivesItsLease(store.client());
        }
    }

    private static void assertOldServiceGetsFamilies(TestStore store, ConfiguredGateway gateway)
            throws Exception {
        String old =
                """
                {"kind":"Service","apiVersion":"v1","metadata":{"name":"old","namespace":"default"},
                 "spec":{"type":"ClusterIP","clusterIP":"10.0.0.7","ports":[{"port":80}]}}
                """;
        store.client()
                .kv()
                .put(
                        ByteSequence.utf8("/registry/services/specs/default/old"),
                        ByteSequence.utf8(old));

        assertThat(gateway.get(SERVICES + "/old").body()).contains("\"ipFamilies\":[\"IPv4\"]");
    }

    /// A renewal writes only after the key was lost, as it is while the store is not reached.
    private static void assertKeyOutlivesItsLease(LemeClient client) {
        var keys = new EtcdExpiringKeys(client, Duration.ofHours(1));
        keys.renew(LEASE.toUtf8(), new byte[0]);
        KeyValue first = client.kv().get(LEASE).first().orElseThrow();
        keys.renew(LEASE.toUtf8(), new byte[0]);
        assertThat(client.kv().get(LEASE).first()).contains(first);

        client.leases().revoke(first.lease());
        keys.renew(LEASE.toUtf8(), new byte[0]);

        assertThat(client.kv().get(LEASE).first()).isPresent();
    }

    private static String endpoints(TestStore store) {
        var key = ByteSequence.utf8("/registry/services/endpoints/default/kubernetes");
        return store.client().kv().get(key).first().orElseThrow().value().toUtf8();
    }
}
