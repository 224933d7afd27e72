package io.leme.controllers.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointSubsetTest {
    private static final BackendPort HTTP = new BackendPort("http", 80, "TCP", "");
    private static final BackendPort HTTPS = new BackendPort("https", 443, "TCP", "");

    @Test
    void portsShareASubsetOnlyIfTheyHaveTheSameAddresses() {
        var both = new EndpointSubset(List.of(HTTP, HTTPS), addresses(0, 1), List.of());
        var one = new EndpointSubset(List.of(HTTP), addresses(1, 2), List.of());

        assertThat(EndpointSubset.repack(List.of(both, both))).containsExactly(both);
        assertThat(EndpointSubset.repack(List.of(both, one)))
                .containsExactly(
                        new EndpointSubset(List.of(HTTP), addresses(0, 2), List.of()),
                        new EndpointSubset(List.of(HTTPS), addresses(0, 1), List.of()));
    }

    @ParameterizedTest
    @CsvSource({"400, 400+100 400+100", "750, 500+0 500+0", "10, 10+300 10+300"})
    void truncationDropsAddressesThatAreNotReadyFirst(int ready, String sizes) {
        List<EndpointSubset> subsets =
                Stream.of(HTTP, HTTPS)
                        .map(port ->
                                new EndpointSubset(
                                        List.of(port), addresses(0, ready), addresses(0, 300)))
                        .toList();

        assertThat(EndpointSubset.truncate(subsets, 1000))
                .map(subset -> subset.ready().size() + "+" + subset.notReady().size())
                .containsExactly(sizes.split(" "));
    }

    private static List<JsonNode> addresses(int from, int to) {
        return IntStream.range(from, to)
                .<JsonNode>mapToObj(i -> JsonNodeFactory.instance.objectNode().put("ip", "::" + i))
                .toList();
    }
}
