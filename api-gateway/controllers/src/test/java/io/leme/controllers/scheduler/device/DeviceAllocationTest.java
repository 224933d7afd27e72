package io.leme.controllers.scheduler.device;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.placement.DeviceClaims;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeviceAllocationTest extends DeviceFixture {
    @Test
    void selectorsSeeAttributesAndCapacitiesAndConfigurationIsPassedOn() {
        patch(CLASS, "gpu", "spec: {config: [{opaque: {driver: gpu.io, parameters: {a: 1}}}]}");
        devices(
                "a",
                """
                {name: small, attributes: {v: {version: 2.0.0}}, capacity: {memory: {value: 8Gi}}},
                {name: old, attributes: {v: {version: 1.0.0}}, capacity: {memory: {value: 80Gi}}},
                {name: big, attributes: {v: {version: 2.0.0}}, capacity: {memory: {value: 80Gi}}}
                """);
        podWith(
                "web",
                """
                requests: [{name: r, exactly: {deviceClassName: gpu, selectors: [{cel: {expression:
                  "cel.bind(own, device.attributes[device.driver],
                     own.v.isGreaterThan(semver('1.5.0')))
                   && device.capacity['gpu.io'].memory.compareTo(quantity('40Gi')) >= 0
                   && !has(device.attributes['other.io'].x)"}}]}}],
                config: [{requests: [r], opaque: {driver: gpu.io, parameters: {b: 2}}}]
                """);
        assertThat(nodeOf("web")).isEqualTo("a");
        assertThat(allocation("web"))
                .isEqualTo(
                        yaml(
                                """
                                allocationTimestamp: '2026-11-23T01:02:03Z'
                                nodeSelector:
                                  nodeSelectorTerms:
                                  - matchFields: [{key: metadata.name, operator: In, values: [a]}]
                                devices:
                                  results: [{request: r, driver: gpu.io, pool: a, device: big}]
                                  config:
                                  - {source: FromClass,
                                     opaque: {driver: gpu.io, parameters: {a: 1}}}
                                  - {source: FromClaim,
                                     opaque: {driver: gpu.io, parameters: {b: 2}}}
                                """));

        podWith(
                "typo",
                """
                requests: [{name: r, exactly: {deviceClassName: gpu,
                  selectors: [{cel: {expression: "device.attributes['gpu.io'].w == 1"}}]}}]
                """);
        assertThat(whyPending("typo"))
                .contains(
                        "selector #0 on device gpu.io/a/small: CEL runtime error: no such key: w.");
    }

    @Test
    void aConstraintMakesTheSearchGoBackAndTheBestAlternativeChoosesTheNode() {
        devices(
                "a",
                """
                {name: x, attributes: {numa: {int: 0}}}, {name: p, attributes: {numa: {int: 1}}},
                {name: q, attributes: {gpu.io/numa: {int: 1}}}
                """);
        devices("b", "{name: z, attributes: {numa: {int: 0}}}");
        String twoOrOne =
                """
                constraints: [{matchAttribute: gpu.io/numa}],
                requests: [{name: r, firstAvailable: [
                  {name: two, deviceClassName: gpu, count: 2}, {name: one, deviceClassName: gpu}]}]
                """;

        podWith("first", twoOrOne);
        podWith("second", twoOrOne);

        assertThat(devicesOf("first")).containsExactly("r/two=p", "r/two=q");
        assertThat(devicesOf("second")).singleElement().asString().startsWith("r/one=");
    }

    @Test
    void allMeansAllAndAdminAccessTakesNothing() {
        patch(
                ApiKind.NAMESPACE,
                "default",
                "metadata: {labels: {resource.kubernetes.io/admin-access: 'true'}}");
        devices("a", "{name: x}, {name: z}");
        String all =
                "requests: [{name: r, exactly: {deviceClassName: gpu, allocationMode: All%s}}]";
        podWith("one", ONE);
        podWith("all", all.formatted(""));
        podWith("monitor", all.formatted(", adminAccess: true"));
        assertThat(devicesOf("monitor")).containsExactly("r=x", "r=z");
        assertThat(whyPending("all"))
                .isEqualTo(
                        "0/2 nodes are available: 2 cannot allocate all claims."
                                + " preemption: 0/2 nodes are available: 2 Preemption is not"
                                + " helpful for scheduling.");

        removePod("one");

        assertThat(devicesOf("all")).containsExactly("r=x", "r=z");
    }

    @Test
    void onlyTheNewestGenerationOfAPoolCountsAndOnlyWhenItIsComplete() {
        String pool =
                "allNodes: true, pool: {name: net, generation: %d, resourceSliceCount:"
                        + " %d}, devices: [{name: %s}]";
        slice("old", pool.formatted(1, 1, "gone"));
        slice("new1", pool.formatted(2, 2, "x"));
        podWith("web", ONE);
        assertThat(nodeOf("web")).isEmpty();

        slice("new2", pool.formatted(2, 2, "z"));

        assertThat(devicesOf("web")).containsExactly("r=x");
        assertThat(allocation("web").has("nodeSelector")).isFalse();
    }

    @Test
    void partitionsShareTheCountersOfTheirDevice() {
        String pool = "nodeName: a, pool: {name: a, resourceSliceCount: 2}, ";
        String part =
                "{name: %s, consumesCounters: [{counterSet: card, counters: {memory:"
                        + " {value: %s}}}]}";
        slice("counters", pool + "sharedCounters: [{name: card, counters: {memory: {value: 8}}}]");
        slice(
                "parts",
                pool
                        + "devices: [%s, %s, %s]"
                                .formatted(
                                        part.formatted("left", 4),
                                        part.formatted("whole", 8),
                                        part.formatted("right", 4)));

        List.of("one", "two", "three").forEach(name -> podWith(name, ONE));

        assertThat(devicesOf("two")).containsExactly("r=right");
        assertThat(nodeOf("three")).isEmpty();
    }

    @Test
    void aTaintKeepsPodsAwayAndEvictsThemWhenTheirTolerationEnds() {
        devices("a", "{name: x, taints: [{key: hot, effect: NoSchedule}]}");
        podWith("plain", ONE);
        podWith(
                "tolerant",
                """
                requests: [{name: r, exactly: {deviceClassName: gpu, tolerations: [{key: hot},
                  {key: broken, effect: NoExecute, tolerationSeconds: 30}]}}]
                """);
        assertThat(List.of(nodeOf("plain"), nodeOf("tolerant"))).containsExactly("", "a");

        create(
                DeviceClaims.TAINT_RULE,
                """
                metadata: {name: broken}
                spec: {deviceSelector: {device: x},
                  taint: {key: broken, effect: NoExecute, timeAdded: '%s'}}
                """
                        .formatted(START.minusSeconds(3600)));
        // Neither the clock that dated the taint nor this one shortens the toleration.
        stepTimeOfDay(Duration.ofHours(1));
        advanceSeconds(29);
        assertThat(get(ApiKind.POD, "tolerant").isTerminating()).isFalse();
        advanceSeconds(1);
        assertThat(get(ApiKind.POD, "tolerant").isTerminating()).isTrue();
    }

    @Test
    void aMissingClassAndAnUnsupportedDeviceAreNamed() {
        devices("a", "{name: x, allowMultipleAllocations: true}");
        podWith("web", ONE.replace("gpu", "nic"));
        assertThat(whyPending("web"))
                .startsWith("0/2 nodes are available: request r: device class nic does not exist.");

        create(CLASS, "{metadata: {name: nic}, spec: {}}");

        assertThat(whyPending("web"))
                .contains(
                        "1 node(s) had devices with allowMultipleAllocations, which the built-in");
    }

    @Test
    void aClassSuppliesAnExtendedResource() {
        devices("b", "{name: x}, {name: z}");
        create(
                ApiKind.POD,
                """
                metadata: {name: web}
                spec:
                  initContainers: [{name: i, image: i, resources: {limits: {gpu.io/card: 2}}}]
                  containers: [{name: c, image: i, resources: {limits: {gpu.io/card: 1}}}]
                """);
        assertThat(whyPending("web")).contains("2 Insufficient gpu.io/card");

        patch(CLASS, "gpu", "spec: {extendedResourceName: gpu.io/card}");

        JsonNode status = get(ApiKind.POD, "web").status().path("extendedResourceClaimStatus");
        assertThat(nodeOf("web")).isEqualTo("b");
        assertThat(devicesOf(status.path("resourceClaimName").asText()))
                .containsExactly("container-0-request-0=x", "container-1-request-0=z");
        assertThat(status.findValuesAsText("containerName")).containsExactly("c", "i", "i");
    }
}
