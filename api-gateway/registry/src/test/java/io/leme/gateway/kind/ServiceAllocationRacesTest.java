package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.option.ListOptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// No node port or address is given twice, whichever write is delayed and for how long.
class ServiceAllocationRacesTest extends EngineFixture {
    private static final String SERVICES = "/registry/services/specs/";
    private static final String PORTS = "/registry/ranges/servicenodeports/";
    private static final Duration LONG_PAUSE = Duration.ofMinutes(2);

    private final Resource services = resource("", "services");

    @Test
    void aDelayedReleaseLeavesThePortThatItsServiceHasTakenAgain() {
        ApiObject first = create("a", 30_100, 30_101);
        keys.beforeNextWrite(
                SERVICES, () -> keys.beforeNextWrite(PORTS, () -> change(first, 30_100, 30_101)));

        change(first, 30_100);

        assertThat(allPorts()).containsExactly("30100", "30101");
        assertTaken(30_101);
    }

    @Test
    void aRefusedUpdateLeavesThePortThatAnotherUpdateHasStored() {
        ApiObject first = create("a", 30_100);
        create("b", 30_102);
        keys.beforeNextWrite(PORTS + "30102", () -> change(first, 30_100, 30_101));

        assertThatThrownBy(() -> change(first, 30_100, 30_101, 30_102))
                .hasMessageContaining("already allocated");

        assertTaken(30_101);
    }

    @Test
    void aDelayedCreateDoesNotGetThePortThatWasTakenOver() {
        keys.beforeNextWrite(
                SERVICES,
                () -> {
                    advance(LONG_PAUSE);
                    create("b", 30_100);
                });

        assertThatThrownBy(() -> create("a", 30_100)).hasMessageContaining("already allocated");

        assertThat(allPorts()).containsExactly("30100");
    }

    @Test
    void aDelayedUpdateDoesNotGetThePortThatWasTakenOver() {
        ApiObject first = create("a", 30_100);
        keys.beforeNextWrite(
                SERVICES,
                () -> {
                    advance(LONG_PAUSE);
                    create("b", 30_101);
                });

        assertThatThrownBy(() -> change(first, 30_101)).hasMessageContaining("already allocated");

        assertThat(allPorts()).containsExactly("30100", "30101");
    }

    @Test
    void anUpdateThatLosesARaceGivesItsPortBack() {
        ApiObject first = create("a", 30_100);
        keys.beforeNextWrite(SERVICES, () -> change(first, 30_102));
        String ofFirst =
                service("a", 30_101)
                        .replace(
                                "'name':'a'",
                                "'name':'a','resourceVersion':'" + first.resourceVersion() + "'");

        assertThatThrownBy(() -> update(services, first, ofFirst))
                .hasMessageContaining("has been modified");

        create("b", 30_100, 30_101);
    }

    @Test
    void aDeletionIsReportedAlsoIfItsReleaseFails() {
        ApiObject first = create("a", 30_100);
        keys.loseNextAnswer(PORTS);

        delete(first);

        assertThat(allPorts()).isEmpty();
    }

    @Test
    void theLastAddressOfARangeIsFound() {
        Resource inSmallRange =
                BuiltInKinds.serve(
                                served.dependencies(),
                                stores,
                                new ServiceNetwork(IpNetwork.parse("10.1.0.0/27").orElseThrow()),
                                Map.of())
                        .catalog()
                        .find(services.definition().resource())
                        .orElseThrow();
        String service = "{'metadata':{'generateName':'s'},'spec':{'ports':[{'port':80}]}}";

        for (int i = 0; i < 30; i++) {
            create(inSmallRange, service);
        }

        assertThatThrownBy(() -> create(inSmallRange, service))
                .hasMessageContaining("range is full");
    }

    private void assertTaken(int nodePort) {
        assertThatThrownBy(() -> create("other", nodePort))
                .hasMessageContaining("already allocated");
    }

    private List<String> allPorts() {
        return services.list("", ListOptions.ALL).items().stream()
                .flatMap(each -> each.tree().path("spec").findValuesAsText("nodePort").stream())
                .toList();
    }

    private ApiObject create(String name, int... nodePorts) {
        return create(services, service(name, nodePorts));
    }

    private void change(ApiObject service, int... nodePorts) {
        update(services, service, service(service.name().name(), nodePorts));
    }

    private void delete(ApiObject service) {
        GatewayWrites.delete(services, service.name());
    }

    private static String service(String name, int... nodePorts) {
        String ports =
                Arrays.stream(nodePorts)
                        .mapToObj(port ->
                                "{'name':'p%1$d','port':%1$d,'nodePort':%1$d}".formatted(port))
                        .collect(Collectors.joining(","));
        return "{'metadata':{'name':'%s'},'spec':{'type':'NodePort','ports':[%s]}}"
                .formatted(name, ports);
    }
}
