package io.leme.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulatedAddressesTest extends ClusterFixture {
    private static final String INGRESS =
            "{metadata: {name: site}, spec: {defaultBackend: {service: {name: web,"
                    + " port: {number: 80}}}}}";

    private ControllerContext start() {
        return run(context -> {
            LoadBalancerController.register(context);
            IngressAddresses.register(context);
        });
    }

    private void createService(String name, String more) {
        create(
                ApiKind.SERVICE,
                "{metadata: {name: %s}, spec: {type: LoadBalancer, ports: [{port: 80}], %s}}"
                        .formatted(name, more));
    }

    private List<String> addresses(ApiKind kind, String name) {
        return get(kind, name).status().findValuesAsText("ip");
    }

    @Test
    void aLoadBalancerHasItsOwnAddressAcrossRestartsUntilItsTypeChanges() {
        ControllerContext first = start();
        createService("web", "");
        createService("db", "");
        List<String> address = addresses(ApiKind.SERVICE, "web");
        assertThat(address).singleElement().asString().startsWith("241.");
        assertThat(addresses(ApiKind.SERVICE, "db")).hasSize(1).isNotEqualTo(address);
        long version = get(ApiKind.SERVICE, "web").resourceVersion();

        first.close();
        start();
        assertThat(get(ApiKind.SERVICE, "web").resourceVersion()).isEqualTo(version);
        assertThat(events("web"))
                .singleElement()
                .asString()
                .contains("is simulated", "--strict-simulation");

        patch(ApiKind.SERVICE, "web", "spec: {type: NodePort}");
        assertThat(addresses(ApiKind.SERVICE, "web")).isEmpty();
    }

    @Test
    void classesAndAddressesOfOthersAreRespected() {
        start();
        createService("classed", "loadBalancerClass: example.org/lb");
        createService("web", "");
        create(IngressAddresses.INGRESS, INGRESS);
        assertThat(addresses(IngressAddresses.INGRESS, "site")).containsExactly("192.0.2.1");

        patchStatus(ApiKind.SERVICE, "web", "loadBalancer: {ingress: [{ip: 127.0.0.1}]}");
        patchStatus(IngressAddresses.INGRESS, "site", "loadBalancer: {ingress: [{ip: 192.0.2.7}]}");

        assertThat(addresses(ApiKind.SERVICE, "classed")).isEmpty();
        assertThat(addresses(ApiKind.SERVICE, "web")).containsExactly("127.0.0.1");
        assertThat(addresses(IngressAddresses.INGRESS, "site")).containsExactly("192.0.2.7");
    }

    @Test
    void anIngressGetsItsAddressInAClusterWithoutServices() {
        start();
        create(IngressAddresses.INGRESS, INGRESS);
        assertThat(addresses(IngressAddresses.INGRESS, "site")).isEmpty();

        advanceSeconds(2);

        assertThat(addresses(IngressAddresses.INGRESS, "site")).containsExactly("192.0.2.1");
        assertThat(events("site"))
                .singleElement()
                .asString()
                .contains("is simulated", "--strict-simulation");
    }
}
