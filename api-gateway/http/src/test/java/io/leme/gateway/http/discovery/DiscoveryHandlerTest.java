package io.leme.gateway.http.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.GetRequests;
import io.leme.gateway.http.Handler;
import io.leme.gateway.kind.EngineFixture;
import io.leme.machinery.codec.ProtobufWriter;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DiscoveryHandlerTest extends EngineFixture {
    private final Handler handler =
            new DiscoveryHandler(catalog, "localhost:1", new ProtobufWriter(schemas));

    @ParameterizedTest
    @CsvSource({
        "/api, APIVersions, localhost:1",
        "/apis, APIGroupList, batch/v1",
        "/apis/apps, APIGroup, apps/v1",
        "/api/v1, APIResourceList, deletecollection"
    })
    void documentsComeInAllFormats(String path, String kind, String content) {
        assertThat(GetRequests.text(handler, path, "application/yaml"))
                .contains("kind: " + kind, content);
        assertThat(GetRequests.text(handler, path, "application/vnd.kubernetes.protobuf"))
                .startsWith("k8s\0")
                .contains(kind, content);
    }

    @ParameterizedTest
    @CsvSource({
        "apiextensions.k8s.io/v1, jfWCUB31mvA=",
        "events.k8s.io/v1, r2yiGXH7wu8=",
        "autoscaling/v1, qwQve8ut294=",
        "autoscaling/v2, qwQve8ut294="
    })
    void theHashIsThatOfTheStoredVersion(String version, String hash) throws IOException {
        assertThat(
                        GetRequests.json(handler, "/apis/" + version)
                                .findValuesAsText("storageVersionHash"))
                .containsExactly(hash);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v2", "/apis/apps/v9", "/apis/batch/v1beta1/"})
    void anUnknownVersionOfAKnownGroupIsAnsweredWithAStatus(String path) {
        assertRefused(
                404,
                "the server could not find the requested resource",
                () -> GetRequests.text(handler, path, "*/*"));
    }

    @Test
    void resourcesAreSortedByName() throws IOException {
        assertThat(GetRequests.json(handler, "/api/v1").findValuesAsText("name"))
                .contains("pods/status")
                .isSorted();
    }

    @Test
    void theRootListsThePathsInOrder() throws IOException {
        ObjectNode root = GetRequests.json(new RootPathsHandler(catalog, List.of("/version")), "/");

        assertThat(root.path("paths").valueStream().map(JsonNode::asText))
                .containsSubsequence("/api", "/api/v1", "/apis/apps", "/apis/apps/v1", "/version");
    }
}
