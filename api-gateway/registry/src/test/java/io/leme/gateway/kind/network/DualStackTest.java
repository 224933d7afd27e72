package io.leme.gateway.kind.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.network.allocation.IpFamily;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.CaseFile;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Which families and addresses services get, and how they may change.
class DualStackTest extends ServiceFixture {
    private static final String V4 = "10.0.0.0/24";
    private static final String V6 = "fd00::/64";
    private static final String PORTS = "30000-32767";
    private static final String BOTH =
            "'ipFamilyPolicy':'RequireDualStack',"
                    + "'clusterIP':'10.0.0.7','clusterIPs':['10.0.0.7','fd00::7']";

    /// The rows share gateways, which are costly to build.
    @Test
    void servicesAreCreatedAndChangedAsInKubernetes() {
        Map<String, Gateway> gateways = new HashMap<>();
        for (String line : CaseFile.lines(getClass(), "families.txt")) {
            List<String> row = Stream.of(line.split("\\|", -1)).map(String::strip).toList();
            Gateway gateway =
                    gateways.computeIfAbsent(
                            row.getFirst(),
                            families ->
                                    gateway(
                                            families.replace("6", V6)
                                                    .replaceFirst("(^|,)4", "$1" + V4),
                                            PORTS));

            assertThat(outcome(gateway, row.get(1).replace("BOTH", BOTH), row.get(2)))
                    .as(line)
                    .isEqualTo(row.get(3));

            gateway.services()
                    .list("", ListOptions.ALL)
                    .items()
                    .forEach(each -> gateway.delete(each.name().name()));
            assertThat(addresses()).as(line).isEmpty();
        }
    }

    private String outcome(Gateway gateway, String created, String changed) {
        try {
            JsonNode spec = gateway.create("a", created);
            if (!changed.isEmpty()) {
                spec = gateway.change("a", changed);
            }
            List<String> given =
                    TextList.of(spec.path("clusterIPs")).stream()
                            .filter(each -> !each.equals("None"))
                            .toList();
            assertThat(addresses()).containsExactlyInAnyOrderElementsOf(given);
            return "%s %s %s"
                    .formatted(
                            spec.path("ipFamilyPolicy").asText("-"),
                            TextList.of(spec.path("ipFamilies")),
                            given.stream()
                                    .map(each -> IpFamily.ofAddress(each).orElseThrow())
                                    .toList());
        } catch (ApiException refused) {
            return refused.status().message().replace("Service \"a\" is invalid: ", "");
        }
    }

    @Test
    void anUpdateThatOmitsAddressesAndNodePortsKeepsThem() {
        Gateway gateway = gateway(V4 + "," + V6, PORTS);
        JsonNode first = gateway.create("a", BOTH + "," + nodePort(30_100));

        JsonNode later = gateway.replace("a", "'type':'NodePort','ports':[{'port':81}]");

        for (String field :
                List.of(
                        "/clusterIP",
                        "/clusterIPs",
                        "/ipFamilies",
                        "/ipFamilyPolicy",
                        "/ports/0/nodePort")) {
            assertThat(later.at(field)).isEqualTo(first.at(field));
        }
    }

    @Test
    void aSecondNetworkChangesNoServiceByItself() {
        gateway(V4, PORTS).create("a", "'ipFamilyPolicy':'PreferDualStack'");
        Gateway dual = gateway(V4 + "," + V6, PORTS);

        assertThat(dual.change("a", "'selector':{'a':'b'}").path("clusterIPs")).hasSize(1);
        assertThat(dual.change("a", "'ipFamilyPolicy':'RequireDualStack'").path("clusterIPs"))
                .hasSize(2);
    }

    @Test
    void aClientDoesNotOwnTheFamiliesThatItsServiceIsGiven() {
        Gateway gateway = gateway(V4, PORTS);
        gateway.create("a", "'clusterIP':'None'");

        JsonNode managers =
                gateway.services()
                        .get(name("default", "a"), "")
                        .tree()
                        .at("/metadata/managedFields");
        assertThat(managers.toString()).contains("f:clusterIP").doesNotContain("f:ipFamilies");
    }

    @Test
    void anAddressIsTakenInAllItsSpellings() {
        Gateway gateway = gateway(V6, PORTS);
        gateway.create("a", "'clusterIP':'fd00:0:0::A'");

        assertThatThrownBy(() -> gateway.create("b", "'clusterIP':'fd00::a'"))
                .hasMessageContaining("already allocated");
        gateway.delete("a");
        assertThat(addresses()).isEmpty();
    }

    @Test
    void aServiceFromBeforeDualStackIsServedWithFamiliesAndKeepsItsAddress() {
        Gateway gateway = gateway(V4 + "," + V6, PORTS);
        ObjectNode old = service("a", "'type':'ClusterIP','clusterIP':'10.0.0.7'");
        ObjectMeta.of(old).set("uid", "1");
        put(SERVICES + "default/a", old);
        JsonNode expected =
                tree(
                        "{'clusterIPs':['10.0.0.7'],'ipFamilies':['IPv4'],"
                                + "'ipFamilyPolicy':'SingleStack'}");

        ApiObject read = gateway.services().get(name("default", "a"), "");

        assertThat(read.tree().path("spec").properties()).containsAll(expected.properties());
        assertThat(gateway.replace("a", "").properties()).containsAll(expected.properties());
    }
}
