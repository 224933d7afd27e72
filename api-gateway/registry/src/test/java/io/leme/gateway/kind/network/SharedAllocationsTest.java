package io.leme.gateway.kind.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.ObjectMeta;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A gateway beside kube-apiserver, and beside a gateway that knows no bitmap. The others are
/// played by writing what they write.
class SharedAllocationsTest extends ServiceFixture {
    private static final String BITMAP = "/registry/ranges/servicenodeports";
    private static final String ADDRESSES = "/registry/ipaddresses/";
    private static final String NETWORK = "10.0.0.0/28";
    private static final int FIRST = 30_000;
    private static final Duration LONG_PAUSE = Duration.ofMinutes(2);

    private final Gateway gateway = gateway(NETWORK, "30000-30019");

    @Test
    void theBitmapAndTheAddressesHaveTheFormOfKubernetes() {
        markBits(FIRST + 1);

        gateway.create("a", nodePort(FIRST + 9) + ",'clusterIP':'10.0.0.7'");

        ObjectNode bitmap = stored(BITMAP).orElseThrow();
        assertThat(bitmap.path("range").asText()).isEqualTo("30000-30019");
        assertThat(bitmap.path("data").asText()).isEqualTo("AgI=");
        ObjectNode address = stored(ADDRESSES + "10.0.0.7").orElseThrow();
        assertThat(address.at("/spec/parentRef"))
                .isEqualTo(tree("{'resource':'services','namespace':'default','name':'a'}"));
        assertThat(ObjectMeta.of(address).labels())
                .containsOnly(
                        Map.entry("ipaddress.kubernetes.io/ip-family", "IPv4"),
                        Map.entry("ipaddress.kubernetes.io/managed-by", "ipallocator.k8s.io"));
        assertThat(ObjectMeta.of(address).uid()).isNotEqualTo(uid(SERVICES + "default/a"));
    }

    @Test
    void portsComeFromTheDynamicBandFirstAndNeverFromSetBits() {
        markBits(FIRST + 3, FIRST + 17);
        String ports =
                IntStream.rangeClosed(1, 18)
                        .mapToObj(i -> "{'name':'p%1$d','port':%1$d}".formatted(i))
                        .collect(Collectors.joining(","));

        List<String> given =
                gateway.create("a", "'type':'NodePort','ports':[" + ports + "]")
                        .findValuesAsText("nodePort");

        assertThat(given.subList(0, 3)).containsExactlyInAnyOrder("30016", "30018", "30019");
        assertThat(given).doesNotHaveDuplicates().doesNotContain("30003", "30017");
        assertThatThrownBy(() -> gateway.create("b", "'type':'NodePort'"))
                .hasMessageEndingWith("failed to allocate a nodePort: range is full");
        assertThat(addresses()).hasSize(1);
    }

    @Test
    void aCreateUnderATakenNameWritesNothingUnlessTheNameBecomesFree() {
        gateway.create("a", "'type':'NodePort'");
        long revision = keys.revision();

        assertThatThrownBy(() -> gateway.create("a", "'type':'NodePort'"))
                .hasMessageEndingWith("already exists");
        assertThat(keys.revision()).isEqualTo(revision);

        keys.beforeNextWrite(SERVICES, () -> gateway.delete("a"));
        JsonNode spec = gateway.create("a", "'type':'NodePort'");
        assertTaken(spec.at("/ports/0/nodePort").asInt(), spec.path("clusterIP").asText());
    }

    @Test
    void theProtocolsOfAPortShareItsNodePort() {
        gateway.create(
                "a",
                "'type':'NodePort','ports':[{'name':'t','port':53},"
                        + "{'name':'u','port':53,'protocol':'UDP'}]");

        assertThat(bits()).hasSize(1);
    }

    @Test
    void whatKubeApiserverHasAllocatedIsRefusedUntilItsServiceIsDeleted() {
        markBits(FIRST);
        writeAsOther("a", "10.0.0.7", FIRST, "own");
        assertTaken(FIRST, "10.0.0.7");

        gateway.delete("a");

        assertThat(bits()).isEmpty();
        assertThat(addresses()).isEmpty();
    }

    @Test
    void aPortThatKubeApiserverHasReleasedIsFreeAtOnce() {
        gateway.create("a", nodePort(FIRST));
        startKubeApiserver();
        remove(SERVICES + "default/a");
        markBits();

        gateway.create("b", nodePort(FIRST));

        assertThat(bits()).containsExactly(FIRST);
    }

    @Test
    void aKeyThatKubeApiserverHasLeftGivesNoRightToItsNextAllocation() {
        gateway.create("a", nodePort(FIRST));
        startKubeApiserver();
        ObjectNode moved = stored(SERVICES + "default/a").orElseThrow();
        moved.withObject("/spec/ports/0").put("nodePort", FIRST + 1);
        put(SERVICES + "default/a", moved);
        markBits(FIRST, FIRST + 1);

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> gateway.replace("a", nodePort(FIRST)))
                    .hasMessageContaining("already allocated");
            assertThatThrownBy(() -> gateway.create("b", nodePort(FIRST)))
                    .hasMessageContaining("already allocated");
            advance(LONG_PAUSE);
        }

        assertThat(bits()).containsExactly(FIRST, FIRST + 1);
    }

    @Test
    void anUpdateThatStartsAgainGetsItsPortAndReleasesNoneTwice() {
        markBits();
        gateway.create("a", nodePort(FIRST));
        keys.beforeNextWrite(
                SERVICES,
                () -> {
                    gateway.replace("a", nodePort(FIRST + 1));
                    markBits(FIRST, FIRST + 1, FIRST + 2);
                });

        gateway.replace("a", "'type':'NodePort','ports':[{'name':'x','port':1,'nodePort':30002}]");

        assertThat(bits()).containsExactly(FIRST, FIRST + 2);
    }

    @Test
    void aDelayedCreateDoesNotGetWhatWasRepairedAndGivenToKubeApiserver() {
        markBits();
        keys.beforeNextWrite(
                SERVICES,
                () -> {
                    advance(LONG_PAUSE);
                    IntStream.range(0, 4).forEach(_ -> gateway.repair());
                    assertThat(bits()).isEmpty();
                    markBits(FIRST);
                });

        assertThatThrownBy(() -> gateway.create("a", nodePort(FIRST)))
                .hasMessageContaining("already allocated");

        assertThat(bits()).containsExactly(FIRST);
    }

    @Test
    void theRepairAddsWhatIsMissingAtOnceAndRemovesLeaksLater() {
        markBits(FIRST + 5);
        writeAsOther("a", "10.0.0.7", FIRST, "own");
        remove(ADDRESSES + "10.0.0.7");
        writeAsOther("gone", "10.0.0.8", FIRST + 5, "leaked");
        remove(SERVICES + "default/gone");
        createIn(
                resource("networking.k8s.io", "ipaddresses"),
                "",
                "{'metadata':{'name':'10.0.0.9'},"
                        + "'spec':{'parentRef':{'resource':'gateways','name':'g'}}}");

        IntStream.range(0, 3).forEach(_ -> gateway.repair());
        assertThat(bits()).containsExactly(FIRST, FIRST + 5);
        assertThat(addresses()).containsExactly("10.0.0.7", "10.0.0.8", "10.0.0.9");

        advance(LONG_PAUSE);
        gateway.repair();
        assertThat(bits()).containsExactly(FIRST);
        assertThat(addresses()).containsExactly("10.0.0.7", "10.0.0.9");
        assertTaken(FIRST, "10.0.0.9");

        long revision = keys.revision();
        gateway.repair();
        assertThat(keys.revision()).isEqualTo(revision);
    }

    @Test
    void aServiceThatCanNotBeReadKeepsItsValuesAndHindersNoOther() {
        markBits(FIRST);
        writeAsOther("a", "10.0.0.7", FIRST, "own");
        keys.put(SERVICES + "default/a", new byte[] {1}, keys.revision());
        advance(LONG_PAUSE);

        IntStream.range(0, 5).forEach(_ -> gateway.repair());

        assertTaken(FIRST, "10.0.0.7");
        gateway.create("b", "'type':'NodePort'");
    }

    @Test
    void anUnreadableAddressKeepsNoOtherFromBeingRepaired() {
        writeAsOther("a", "10.0.0.7", FIRST, "one");
        writeAsOther("b", "10.0.0.8", FIRST + 1, "two");
        remove(ADDRESSES + "10.0.0.7");
        remove(ADDRESSES + "10.0.0.8");
        keys.put(ADDRESSES + "10.0.0.7", new byte[] {1}, 0);

        assertThatThrownBy(gateway::repair).hasMessageContaining("10.0.0.7");

        assertThat(stored(ADDRESSES + "10.0.0.8")).isPresent();
        assertThat(bits()).containsExactly(FIRST, FIRST + 1);
    }

    @Test
    void aChangedRangeKeepsThePortsOfServices() {
        markBits();
        gateway.create("a", nodePort(FIRST + 2));
        Gateway narrow = gateway(NETWORK, "30010-30019");
        narrow.repair();
        narrow.change("a", "'selector':{'a':'b'}");

        assertThatThrownBy(() -> narrow.create("b", nodePort(FIRST)))
                .hasMessageEndingWith("The range of valid ports is 30010-30019");
        assertThat(stored(BITMAP).orElseThrow().path("range").asText()).isEqualTo("30010-30019");
        assertThatThrownBy(() -> gateway.create("b", nodePort(FIRST + 2)))
                .hasMessageContaining("already allocated");
        assertThat(bits()).containsExactly(FIRST + 2);
    }

    @Test
    void addressesComeFromEveryReadyServiceCidr() {
        Gateway small = gateway("10.0.0.0/30", "30000");
        Resource cidrs = resource("networking.k8s.io", "servicecidrs");
        createIn(cidrs, "", "{'metadata':{'name':'more'},'spec':{'cidrs':['10.1.0.0/30']}}");
        createIn(
                cidrs,
                "",
                "{'metadata':{'name':'old','finalizers':['a.b/c']},"
                        + "'spec':{'cidrs':['10.2.0.0/30']}}");
        GatewayWrites.delete(cidrs, name("", "old"));

        IntStream.range(0, 4).forEach(i -> small.create("s" + i, ""));

        assertThat(addresses()).containsExactly("10.0.0.1", "10.0.0.2", "10.1.0.1", "10.1.0.2");
        assertThatThrownBy(() -> small.create("a", "")).hasMessageEndingWith("range is full");
        assertThatThrownBy(() -> small.create("a", "'clusterIP':'10.2.0.1'"))
                .hasMessageContaining("does not match");
    }

    @Test
    void theDefaultServiceCidrOverridesTheFlagOnlyInASharedStore() {
        createIn(
                resource("networking.k8s.io", "servicecidrs"),
                "",
                "{'metadata':{'name':'kubernetes'},'spec':{'cidrs':['10.1.0.0/24']}}");
        assertThat(gateway.create("a", "").path("clusterIP").asText()).startsWith("10.0.0.");

        markBits();

        assertThat(gateway.create("b", "").path("clusterIP").asText()).startsWith("10.1.0.");
    }

    @Test
    void theKeysOfAnEarlierGatewayAreRespectedAndMigrated() {
        writeAsEarlierGateway("a", "10.0.0.7", FIRST);
        gateway.repair();
        assertThat(bits()).containsExactly(FIRST);

        writeAsEarlierGateway("b", "10.0.0.8", FIRST + 1);
        assertTaken(FIRST + 1, "10.0.0.8");
        remove(SERVICES + "default/b");
        assertTaken(FIRST + 1, "10.0.0.8");
    }

    @Test
    void anEarlierGatewayFindsItsKeysAndCanReleaseThem() {
        gateway.create("a", nodePort(FIRST) + ",'clusterIP':'10.0.0.7'");
        List<String> all =
                List.of(SERVICES + "default/a", BITMAP + "/" + FIRST, ADDRESSES + "10.0.0.7");
        assertThat(all).map(this::uid).containsOnly(uid(all.getFirst()));
        assertThat(stored(all.get(1)).orElseThrow().at("/spec/parentRef/name").asText())
                .isEqualTo("a");

        all.forEach(this::remove);

        gateway.create("b", nodePort(FIRST) + ",'clusterIP':'10.0.0.7'");
    }

    @Test
    void theRequestThatMeetsTheFirstKubeApiserverLeavesNothingBehind() {
        gateway.repair();
        startKubeApiserver();
        markBits(FIRST);

        assertThatThrownBy(() -> gateway.create("a", nodePort(FIRST)))
                .hasMessageContaining("already allocated");

        assertThat(addresses()).isEmpty();
        assertThat(stored(BITMAP + "/" + FIRST)).isEmpty();
        assertThat(bits()).containsExactly(FIRST);
    }

    @Test
    void addressesGetUidsOfTheirOwnWhenKubeApiserverJoins() {
        gateway.create("a", "'clusterIP':'10.0.0.7'");
        startKubeApiserver();

        gateway.repair();

        assertThat(uid(ADDRESSES + "10.0.0.7")).isNotEqualTo(uid(SERVICES + "default/a"));
    }

    private void assertTaken(int port, String address) {
        assertThatThrownBy(() -> gateway.create("other", nodePort(port)))
                .hasMessageEndingWith("provided port is already allocated");
        assertThatThrownBy(() -> gateway.create("other", "'clusterIP':'" + address + "'"))
                .hasMessageEndingWith("provided IP is already allocated");
    }

    private String uid(String key) {
        return ObjectMeta.of(stored(key).orElseThrow()).uid();
    }

    /// Writes the bitmap as kube-apiserver does, which keeps its metadata.
    private void markBits(int... ports) {
        BigInteger bits = BigInteger.ZERO;
        for (int port : ports) {
            bits = bits.setBit(port - FIRST);
        }
        ObjectNode bitmap =
                stored(BITMAP)
                        .orElse(
                                tree(
                                        "{'kind':'RangeAllocation','apiVersion':'v1',"
                                                + "'metadata':{},'range':'30000-30019'}"));
        put(BITMAP, bitmap.put("data", Base64.getEncoder().encodeToString(bits.toByteArray())));
    }

    private List<Integer> bits() {
        var bits =
                new BigInteger(
                        1,
                        Base64.getDecoder()
                                .decode(stored(BITMAP).orElseThrow().path("data").asText()));
        return IntStream.range(0, bits.bitLength())
                .filter(bits::testBit)
                .mapToObj(i -> FIRST + i)
                .toList();
    }

    private void writeAsEarlierGateway(String name, String address, int port) {
        writeAsOther(name, address, port, name);
        put(
                BITMAP + "/" + port,
                allocation("RangeAllocation", "v1", Integer.toString(port), name, name));
    }

    /// Writes a service, whose uid is its name, and the object of its address.
    private void writeAsOther(String name, String address, int port, String addressUid) {
        ObjectNode allocation =
                allocation("IPAddress", "networking.k8s.io/v1", address, name, addressUid);
        allocation
                .withObject("/metadata/labels")
                .put("ipaddress.kubernetes.io/ip-family", "IPv4")
                .put("ipaddress.kubernetes.io/managed-by", "ipallocator.k8s.io");
        put(ADDRESSES + address, allocation);
        ObjectNode service = service(name, nodePort(port) + ",'clusterIP':'" + address + "'");
        ObjectMeta.of(service).set("uid", name);
        put(SERVICES + "default/" + name, service);
    }

    private static ObjectNode allocation(
            String kind, String version, String value, String service, String uid) {
        return tree(
                """
                {'kind':'%s','apiVersion':'%s',
                 'metadata':{'name':'%s','uid':'%s','creationTimestamp':'%s'},
                 'spec':{'parentRef':{'group':'','resource':'services','namespace':'default',
                  'name':'%s'}}}
                """
                        .formatted(
                                kind, version, value, uid, KubernetesTime.seconds(NOW), service));
    }
}
