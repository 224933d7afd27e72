package io.leme.launcher.audit;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.launcher.process.RawClient;
import io.leme.machinery.meta.BundledText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends the requests of `recorded-audit-events.txt` to a gateway, and compares its audit log with
/// the events that kube-apiserver has written for them.
@Tag("server")
class RecordedAuditEventsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String POLICY =
            """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            rules:
            - {level: None, users: [none]}
            - {level: Metadata, users: [meta]}
            - level: RequestResponse
              users: [lean]
              omitStages: [RequestReceived]
              omitManagedFields: true
            - {level: Metadata, userGroups: ["system:masters"], omitStages: [RequestReceived]}
            - {level: RequestResponse, omitStages: [RequestReceived]}
            """;
    private static final String TOKENS =
            """
            root,root,0,system:masters
            none,none,1,testers
            meta,meta,2,testers
            lean,lean,4,testers
            guest,guest,9
            """;
    private static final Set<String> VARYING =
            Set.of("uid", "resourceVersion", "creationTimestamp");
    private static final List<String> LEFT_OUT =
            List.of("kind", "apiVersion", "auditID", "requestReceivedTimestamp", "stageTimestamp");

    @TempDir static Path folder;
    private static final List<Step> STEPS = new ArrayList<>();
    private static final List<JsonNode> EVENTS = new ArrayList<>();

    /// The lines of a request and of its events.
    private record Step(List<String> lines) {
        List<String> marked(String mark) {
            return lines.stream()
                    .filter(line -> line.startsWith(mark + " "))
                    .map(line -> line.substring(2))
                    .toList();
        }
    }

    /// The log is in the mode `batch` and never full, so the events are there only if the gateway
    /// writes them when it stops.
    @BeforeAll
    static void sendAll() throws Exception {
        String recorded =
                BundledText.read(RecordedAuditEventsTest.class, "recorded-audit-events.txt");
        for (String text : recorded.split("\n(?=> )", -1)) {
            if (text.startsWith("> ")) {
                STEPS.add(new Step(text.lines().toList()));
            }
        }
        Path log = folder.resolve("audit.log");
        try (var store = new TestStore(folder.resolve("store"));
                var gateway =
                        new ConfiguredGateway(
                                folder.resolve("gateway"),
                                store.endpoint(),
                                "--authorization-mode=RBAC",
                                "--disable-admission-plugins=ServiceAccount",
                                "--token-auth-file="
                                        + Files.writeString(folder.resolve("tokens"), TOKENS),
                                "--audit-policy-file="
                                        + Files.writeString(folder.resolve("policy"), POLICY),
                                "--audit-log-path=" + log,
                                "--audit-log-mode=batch",
                                "--audit-log-batch-max-size=10000",
                                "--audit-log-batch-max-wait=1h");
                var client = RawClient.withoutCertificate(Files.readString(gateway.kubeconfig()))) {
            for (int i = 0; i < STEPS.size(); i++) {
                send(client, STEPS.get(i), "r" + i);
            }
        }
        for (String line : Files.readAllLines(log)) {
            EVENTS.add(JSON.readTree(line));
        }
    }

    /// The user `none` is not audited. It waits until the binding of its group has its effect.
    private static void send(RawClient client, Step step, String id) {
        String[] words = step.marked(">").getFirst().split(" ", -1);
        List<String> headers = new ArrayList<>(List.of("User-Agent", "test/1", "Audit-ID", id));
        headers.addAll(List.of("Authorization", "Bearer " + words[0]));
        step.marked(":").forEach(each -> headers.addAll(List.of(each.split(": ", 2))));
        String body = String.join("", step.marked("="));
        assertEventually(() -> {
            int code =
                    client.send(words[1], words[2], body, headers.toArray(String[]::new))
                            .statusCode();
            assertThat(code == 200 || !words[0].equals("none")).isTrue();
        });
    }

    @Test
    void theEventsAreThoseOfKubeApiserver() throws IOException {
        assertThat(STEPS).hasSizeGreaterThan(20);
        for (int i = 0; i < STEPS.size(); i++) {
            String id = "r" + i;
            List<JsonNode> expected = new ArrayList<>();
            for (String event : STEPS.get(i).marked("<")) {
                expected.add(JSON.readTree(event));
            }
            assertThat(
                            EVENTS.stream()
                                    .filter(each -> each.path("auditID").asText().equals(id))
                                    .map(RecordedAuditEventsTest::comparable))
                    .as(STEPS.get(i).lines().getFirst())
                    .containsExactlyElementsOf(expected);
        }
    }

    @Test
    void theWritesOfTheGatewayItselfAreAudited() {
        assertThat(
                        EVENTS.stream()
                                .filter(each ->
                                        each.at("/user/username")
                                                .asText()
                                                .equals("system:apiserver"))
                                .map(each ->
                                        each.path("requestURI").asText()
                                                + " "
                                                + each.at("/objectRef/name").asText()))
                .contains("/api/v1/namespaces kube-system");
    }

    /// Without times and ids.
    private static JsonNode comparable(JsonNode event) {
        ObjectNode copy = event.deepCopy();
        copy.remove(LEFT_OUT);
        if (copy.path("annotations") instanceof ObjectNode annotations) {
            annotations.remove("apiserver.latency.k8s.io/total");
            if (annotations.isEmpty()) {
                copy.remove("annotations");
            }
        }
        Stream.of("objectRef", "responseStatus", "requestObject", "responseObject")
                .forEach(field -> mask(copy.path(field)));
        return copy;
    }

    private static void mask(JsonNode value) {
        if (value instanceof ObjectNode object) {
            VARYING.stream()
                    .filter(name -> object.path(name).isTextual())
                    .forEach(name -> object.put(name, "*"));
        }
        value.forEach(RecordedAuditEventsTest::mask);
    }
}
