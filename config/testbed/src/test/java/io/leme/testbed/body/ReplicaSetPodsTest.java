package io.leme.testbed.body;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicaSetPodsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ReplicaSetPods pods = new ReplicaSetPods(7, ReplicaSetPods.LARGE_BYTES, "owner");

    @Test
    void aLargePodHasFourContainersAnd120Variables() throws IOException {
        JsonNode pod = JSON.readTree(pods.json(5, 42));

        assertThat(pod.at("/metadata/name").asText()).isEqualTo(pods.name(5));
        assertThat(pod.at("/spec/nodeName").asText()).isEqualTo("node-000042");
        assertThat(pod.at("/spec/containers"))
                .hasSize(4)
                .allSatisfy(each -> assertThat(each.path("env")).hasSize(30));
    }

    @Test
    void aStampedBodyEqualsAnEncodedOne() {
        String json = new String(pods.json(5, 42), StandardCharsets.UTF_8);

        assertThat(pods.protobuf(5, 42)).isEqualTo(ProtobufBodies.of(json));
    }

    @Test
    void podsDifferInTheirNamesAndContainers() throws IOException {
        assertThat(IntStream.range(0, 20_000).mapToObj(pods::name).distinct().count())
                .isEqualTo(20_000);
        List<String> ids =
                new ArrayList<>(
                        JSON.readTree(pods.runningStatus(1, 0)).findValuesAsText("containerID"));
        ids.addAll(JSON.readTree(pods.runningStatus(2, 0)).findValuesAsText("containerID"));
        assertThat(ids)
                .hasSize(8)
                .doesNotHaveDuplicates()
                .allMatch(id -> id.matches("containerd://[0-9a-f]{64}"));
    }
}
