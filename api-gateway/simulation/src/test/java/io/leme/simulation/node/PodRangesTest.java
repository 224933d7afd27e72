package io.leme.simulation.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.ipam.PodRanges;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PodRangesTest extends ClusterFixture {
    /// @param clusterCidr empty for a cluster without ranges
    private ControllerContext start(int nodes, String clusterCidr) {
        var network =
                new NetworkSettings(IpNetwork.parse(clusterCidr), NetworkSettings.ProxyMode.OFF);
        var settings =
                new SimulationSettings(nodes, Duration.ZERO, 1, Optional.empty(), false, network);
        return run(context -> SimulatedNodes.register(context, settings));
    }

    private String rangeOf(String node) {
        return get(ApiKind.NODE, node).spec().path("podCIDR").asText("");
    }

    private void createPod(String name, String node) {
        admin.create(
                ApiKind.POD,
                yaml(
                        ("{metadata: {name: %s, namespace: default}, spec: {nodeName:"
                                        + " %s, containers: [{name: a, image: a}]}}")
                                .formatted(name, node)));
    }

    private String addressOf(String pod) {
        settle();
        return get(ApiKind.POD, pod).status().path("podIP").asText("");
    }

    @Test
    void simulatedNodesAreCreatedWithRangesOfTheirOwn() {
        var writes = new AtomicInteger();
        intercept(request -> writes.addAndGet(request.kind().equals(ApiKind.NODE) ? 1 : 0));

        start(8, "10.244.0.0/21");

        assertThat(writes).hasValue(8);
        assertThat(names(ApiKind.NODE).stream().map(this::rangeOf))
                .doesNotHaveDuplicates()
                .allMatch(range -> range.matches("10\\.244\\.[0-7]\\.0/24"));
        createPod("web", "node-5");
        assertThat(addressOf("web")).startsWith(rangeOf("node-5").replace("0/24", ""));
    }

    @Test
    void aNodeThatJoinsGetsARangeThatOverlapsNoneOnceThereIsOne() {
        start(0, "10.244.0.0/22");
        create(ApiKind.NODE, "{metadata: {name: wide}, spec: {podCIDR: 10.244.0.0/23}}");
        create(ApiKind.NODE, "{metadata: {name: narrow}, spec: {podCIDR: 10.244.2.128/25}}");
        create(ApiKind.NODE, "metadata: {name: third}");
        create(ApiKind.NODE, "metadata: {name: fourth}");
        assertThat(rangeOf("third")).isEqualTo("10.244.3.0/24");
        assertThat(rangeOf("fourth")).isEmpty();
        assertThat(events("fourth")).singleElement().asString().startsWith("CIDRNotAvailable");

        delete(ApiKind.NODE, "third");

        assertThat(rangeOf("fourth")).isEqualTo("10.244.3.0/24");
    }

    @Test
    void podsThatStartAtOnceFillTheRangeAndThenOverflow() {
        create(
                ApiKind.NODE,
                "{metadata: {name: small, labels: {simulation.leme.io/node: 'true'}},"
                        + " spec: {podCIDR: 10.1.0.0/29}}");
        IntStream.range(0, 7).forEach(number -> createPod("pod-" + number, "small"));

        start(0, "10.244.0.0/16");

        List<String> addresses = names(ApiKind.POD).stream().map(this::addressOf).toList();
        assertThat(addresses)
                .doesNotHaveDuplicates()
                .contains("10.1.0.2", "10.1.0.3", "10.1.0.4", "10.1.0.5", "10.1.0.6")
                .filteredOn(address -> address.startsWith("198.18."))
                .hasSize(2);
        patchStatus(ApiKind.POD, "pod-" + addresses.indexOf("10.1.0.4"), "phase: Failed");
        createPod("next", "small");
        assertThat(addressOf("next")).isEqualTo("10.1.0.4");
    }

    @Test
    void aClusterWithoutRangesGoesOnWithThem() {
        ControllerContext before = start(1, "");
        createPod("old", "node-1");
        assertThat(addressOf("old")).isEqualTo("198.18.0.2");
        assertThat(rangeOf("node-1")).isEmpty();
        before.close();

        start(1, "198.18.0.0/24");
        createPod("new", "node-1");

        assertThat(rangeOf("node-1")).isEqualTo("198.18.0.0/24");
        assertThat(addressOf("old")).isEqualTo("198.18.0.2");
        assertThat(addressOf("new")).isEqualTo("198.18.0.3");
    }

    @Test
    void anUnreadableNodeKeepsItsRange() {
        create(ApiKind.NODE, "{metadata: {name: old}, spec: {podCIDR: 10.244.0.0/24}}");
        Runnable repair = damage(ApiKind.NODE, "old");
        run(context -> PodRanges.register(context, IpNetwork.parse("10.244.0.0/23")));

        create(ApiKind.NODE, "metadata: {name: new}");
        advanceSeconds(10);
        assertThat(rangeOf("new")).isEmpty();

        repair.run();
        advanceSeconds(60);
        assertThat(rangeOf("new")).isEqualTo("10.244.1.0/24");

        damage(ApiKind.NODE, "old");
        create(ApiKind.NODE, "metadata: {name: third}");
        advanceSeconds(10);
        assertThat(rangeOf("third")).isEmpty();
    }
}
