package io.leme.gateway.controller.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.network.ServiceFixture;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.kind.network.allocation.AddressRange;
import io.leme.gateway.storage.ExpiringKeys;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.option.ListOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The objects by which a cluster knows its API servers.
class ApiServerObjectsTest extends ServiceFixture {
    private static final KeyFingerprints KEYS = new KeyFingerprints(List.of("old"), "hash");

    private static final String LEASES = "/registry/masterleases/";
    private static final String FIVE = "10.0.0.5";
    private static final String SIX = "10.0.0.6";

    private boolean shared;

    /// Keys that expire when a test removes them.
    private final class PlainKeys implements ExpiringKeys {
        private String written = "";

        @Override
        public void renew(String key, byte[] value) {
            keys.put(key, value, 0);
            written = key;
        }

        @Override
        public void revoke() {
            remove(written);
        }
    }

    @Test
    void aGatewayLearnsWhichOfItsKeysAnotherLacks() {
        new IdentityLease(catalog, "a", 6443, InstantSource.fixed(NOW))
                .renew(KEYS, "https://a:6443");
        var second = new IdentityLease(catalog, "b", 6443, InstantSource.fixed(NOW));
        var later =
                new IdentityLease(catalog, "b", 6443, InstantSource.fixed(NOW.plusSeconds(3601)));
        var otherTokens = new KeyFingerprints(List.of("new"), "hash");

        assertThat(second.mismatches(new KeyFingerprints(List.of("new", "old"), "hash"))).isEmpty();
        assertThat(second.mismatches(otherTokens))
                .singleElement()
                .asString()
                .contains("on a,", "service account keys");
        for (String encryption : List.of("", "other")) {
            assertThat(second.mismatches(new KeyFingerprints(List.of("old"), encryption)))
                    .singleElement()
                    .asString()
                    .contains("encryption");
        }
        assertThat(later.mismatches(otherTokens)).isEmpty();
    }

    @Test
    void theEndpointsAreTheServersWithLeasesAndSettle() {
        KubernetesEndpoints six = byLease(SIX, 6443);
        KubernetesEndpoints five = byLease(FIVE, 7443);
        six.sync();
        five.sync();
        long revision = keys.revision();
        six.sync();
        five.sync();

        assertThat(keys.revision()).isEqualTo(revision);
        assertEndpoints(FIVE, SIX);
        assertThat(found("", "endpoints").at("/subsets/0/ports/0/port").asInt()).isEqualTo(6443);

        remove(LEASES + SIX);
        five.sync();
        assertEndpoints(FIVE);
        assertThat(found("discovery.k8s.io", "endpointslices").at("/ports/0/port").asInt())
                .isEqualTo(7443);

        five.leave();
        five.sync();
        assertEndpoints();
        assertThat(stored(LEASES + FIVE)).isEmpty();
    }

    @Test
    void anAddressThatNeverHadALeaseStaysUntilTheStoreIsShared() {
        create(
                resource("", "endpoints"),
                "{'metadata':{'name':'kubernetes'},'subsets':"
                        + "[{'addresses':[{'ip':'10.0.0.6'}],"
                        + "'ports':[{'name':'https','port':6443}]}]}");
        KubernetesEndpoints five = byLease(FIVE, 6443);

        five.sync();
        five.sync();
        assertEndpoints(FIVE, SIX);

        shared = true;
        five.sync();
        assertEndpoints(FIVE);
    }

    @Test
    void theSliceFollowsTheFamilyOfTheServers() {
        KubernetesEndpoints five = byLease(FIVE, 6443);
        five.sync();
        five.leave();

        byLease("fd00::5", 6443).sync();

        assertEndpoints("fd00::5");
        assertThat(found("discovery.k8s.io", "endpointslices").path("addressType").asText())
                .isEqualTo("IPv6");
    }

    @Test
    void countingServersReplaceThoseThatFollowThem() {
        for (String own : List.of(SIX, "10.0.0.7", FIVE)) {
            new KubernetesEndpoints(catalog, new EndpointMembership.ByCount(own, 2), own, 6443)
                    .sync();
        }

        assertEndpoints(FIVE, "10.0.0.7");
    }

    @Test
    void theServiceGetsItsNodePortAndOnlyALoneServerChangesItsTarget() {
        new KubernetesService(catalog, ServiceNetwork.STANDARD, 6443, 0).ensure();
        var other = new KubernetesService(catalog, ServiceNetwork.STANDARD, 7443, 30_443);

        other.configure(false);
        assertThat(found("", "services").at("/spec/clusterIP").asText()).isEqualTo("10.96.0.1");
        assertThat(found("", "services").at("/spec/ports/0/nodePort").asInt()).isEqualTo(30_443);
        assertThat(found("", "services").at("/spec/ports/0/targetPort").asInt()).isEqualTo(6443);

        other.configure(true);
        assertThat(found("", "services").at("/spec/ports/0/targetPort").asInt()).isEqualTo(7443);
    }

    @Test
    void theDefaultCidrIsReadyAndChangesOnlyToDualStack() {
        for (String networks :
                List.of("10.1.0.0/24", "10.2.0.0/24,fd02::/108", "10.1.0.0/24,fd01::/108")) {
            var ranges =
                    Stream.of(networks.split(",", -1))
                            .map(each -> new AddressRange(IpNetwork.parse(each).orElseThrow()))
                            .toList();
            new DefaultServiceCidr(
                            catalog,
                            new ServiceNetwork(ranges, ServiceNetwork.STANDARD.nodePorts()),
                            () -> NOW)
                    .sync();
        }

        ObjectNode cidr =
                resource("networking.k8s.io", "servicecidrs")
                        .get(name("", "kubernetes"), "")
                        .tree();
        assertThat(TextList.of(cidr.at("/spec/cidrs")))
                .containsExactly("10.1.0.0/24", "fd01::/108");
        assertThat(cidr.at("/status/conditions/0/status").asText()).isEqualTo("True");
    }

    @Test
    void identityLeasesAreDeletedAnHourAfterTheirLastRenewal() {
        InstantSource clock = served.dependencies().clock();
        createIn(leases, "kube-system", "{'metadata':{'name':'kube-scheduler'}}");
        var running = new IdentityLease(catalog, "a", 6443, clock);
        running.renew(KEYS, "https://a:6443");
        new IdentityLease(catalog, "b", 6443, clock).renew(KEYS, "https://a:6443");
        running.collectGarbage();
        served.services().allocators().repair().run();
        assertThat(names(leases.list("kube-system", ListOptions.ALL))).hasSize(3);
        assertThat(served.services().allocators().sharing().isShared()).isFalse();

        advance(Duration.ofMinutes(61));
        running.renew(KEYS, "https://a:6443");
        running.collectGarbage();

        assertThat(leases.list("kube-system", ListOptions.ALL).items())
                .map(each -> each.label("kubernetes.io/hostname"))
                .containsExactly("a", null);
    }

    private KubernetesEndpoints byLease(String own, int port) {
        return new KubernetesEndpoints(
                catalog, new MasterLeases(stores, new PlainKeys(), own, () -> shared), own, port);
    }

    private void assertEndpoints(String... addresses) {
        assertThat(found("", "endpoints").findValuesAsText("ip")).containsExactly(addresses);
        assertThat(found("discovery.k8s.io", "endpointslices").findValues("addresses"))
                .map(each -> each.get(0).asText())
                .containsExactly(addresses);
    }

    private ObjectNode found(String group, String plural) {
        return resource(group, plural).get(name("default", "kubernetes"), "").tree();
    }
}
