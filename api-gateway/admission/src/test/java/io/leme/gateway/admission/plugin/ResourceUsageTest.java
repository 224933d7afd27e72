package io.leme.gateway.admission.plugin;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.GroupResource;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How much of a quota an object uses.
class ResourceUsageTest {
    private static final String CONTAINER =
            "{'restartPolicy':'%s','resources':{'requests':{'cpu':'%s'},'limits':{'cpu':'%s'}}}";

    @Test
    void containersAddUpAndInitContainersCountWhereTheyNeedMore() {
        assertThat(cpu("", "1 2")).isEqualTo("3");
        assertThat(cpu("2", "1 1")).isEqualTo("2");
        assertThat(cpu("5 4", "1 1")).isEqualTo("5");
    }

    @Test
    void sidecarsRunBesideTheContainersAndLaterInitContainers() {
        assertThat(cpu("1s", "1 1")).isEqualTo("3");
        assertThat(cpu("1s 3", "1 1")).isEqualTo("4");
        assertThat(cpu("3 1s", "1 1")).isEqualTo("3");
    }

    @Test
    void thePodItselfMayNeedSomethingToo() {
        Map<String, String> usage =
                usage(
                        "pods",
                        "{'spec':{'overhead':{'cpu':'1','memory':'5'},'containers':["
                                + CONTAINER.formatted("", "1", "2")
                                + "]}}");

        assertThat(usage)
                .containsEntry("requests.cpu", "2")
                .containsEntry("cpu", "2")
                .containsEntry("requests.memory", "5")
                .containsEntry("limits.cpu", "3")
                .doesNotContainKey("limits.memory");
    }

    @Test
    void aPodThatEndedIsOnlyCounted() {
        assertThat(
                        usage(
                                "pods",
                                "{'status':{'phase':'Succeeded'},'spec':{'containers':["
                                        + CONTAINER.formatted("", "1", "1")
                                        + "]}}"))
                .isEqualTo(Map.of("count/pods", "1"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'type':'ClusterIP','ports':[{},{}]}|0|0",
                "{'type':'NodePort','ports':[{},{}]}|2|0",
                "{'type':'LoadBalancer','ports':[{},{}]}|2|1",
                "{'type':'LoadBalancer','allocateLoadBalancerNodePorts':false,'ports':[{}]}|0|1"
            })
    void servicesUseNodePortsAndLoadBalancers(String spec, String ports, String balancers) {
        assertThat(usage("services", "{'spec':" + spec + "}"))
                .containsEntry("services", "1")
                .containsEntry("services.nodeports", ports)
                .containsEntry("services.loadbalancers", balancers);
    }

    @Test
    void claimsUseStorageInTotalAndOfTheirClass() {
        assertThat(
                        usage(
                                "persistentvolumeclaims",
                                "{'spec':{'storageClassName':'fast','resources':{'requests':"
                                        + "{'storage':'1Ki'}}}}"))
                .isEqualTo(
                        Map.of(
                                "count/persistentvolumeclaims", "1",
                                "persistentvolumeclaims", "1",
                                "requests.storage", "1024",
                                "fast.storageclass.storage.k8s.io/persistentvolumeclaims", "1",
                                "fast.storageclass.storage.k8s.io/requests.storage", "1024"));
    }

    /// The processors that a pod requests.
    ///
    /// @param init requests of its init containers; `s` marks a sidecar
    private static String cpu(String init, String containers) {
        String spec =
                "{'spec':{'initContainers':[%s],'containers':[%s]}}"
                        .formatted(containers(init), containers(containers));
        return usage("pods", spec).get("requests.cpu");
    }

    private static String containers(String requests) {
        return requests.isEmpty()
                ? ""
                : Arrays.stream(requests.split(" "))
                        .map(each ->
                                CONTAINER.formatted(
                                        each.endsWith("s") ? "Always" : "",
                                        each.replace("s", ""),
                                        "9"))
                        .collect(Collectors.joining(","));
    }

    private static Map<String, String> usage(String plural, String object) {
        Map<String, BigDecimal> usage =
                ResourceUsage.of(
                        new GroupResource("", plural),
                        tree(object),
                        new CatalogLookup(() -> new ResourceCatalog(List.of())));
        return usage.entrySet().stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, each -> each.getValue().toPlainString()));
    }
}
