package io.leme.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Compares the gateway's answers with those of a real kube-apiserver, in the files
/// `recorded-*.txt`.
///
/// `-Dleme.reference=KUBECONFIG` records them again, from a kube-apiserver with an empty store, the
/// services' network 10.96.0.0/16, and a controller manager that creates service accounts.
@Tag("process")
@GatewayOfItsOwn
@ExtendWith(SharedGateway.class)
class RecordedAnswersTest {
    private static final Path FOLDER = Path.of("src/test/resources/io/leme/launcher/process");
    private static final String ANSWER = "  ";
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();
    private static final Map<String, String> PATCHES =
            Map.of(
                    "MERGE",
                    "application/merge-patch+json",
                    "JSON",
                    "application/json-patch+json",
                    "STRATEGIC",
                    "application/strategic-merge-patch+json",
                    "APPLY",
                    "application/apply-patch+yaml");

    /// What differs from run to run: uids, times, ages, the user, and what is assigned by chance.
    private static final Pattern VARYING =
            Pattern.compile(
                    String.join(
                            "|",
                            "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}",
                            "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z",
                            "(?<=\")(\\d+[smhdy]){1,2}(?=\"[],](?!\"\\w+\":))",
                            "(?<=kube-api-access-)\\w{5}",
                            "(?<=\")(leme-)?admin(?=\")",
                            "10\\.96\\.\\d+\\.\\d+",
                            "(?<=:)3[0-2]\\d{3}\\b"));

    private static TestGateway gateway;

    @BeforeAll
    static void start(TestGateway own) {
        gateway = own;
    }

    @Test
    void theGatewayAnswersAsKubeApiserverDid() throws Exception {
        compare(FOLDER.resolve("recorded-answers.txt"));
    }

    @Test
    void theGatewayDecodesBodiesAsKubeApiserverDid() throws Exception {
        compare(FOLDER.resolve("recorded-bodies.txt"));
    }

    private static void compare(Path file) throws Exception {
        String reference = System.getProperty("leme.reference");
        if (reference != null) {
            Files.write(file, answered(file, Files.readString(Path.of(reference))));
        }
        List<String> recorded = Files.readAllLines(file);

        List<String> own = answered(file, gateway.kubeconfig("default"));

        assertThat(
                        IntStream.range(0, own.size())
                                .filter(i -> !own.get(i).equals(recorded.get(i)))
                                .mapToObj(i ->
                                        "\nline %d\n%s\n%s"
                                                .formatted(i + 1, recorded.get(i), own.get(i))))
                .isEmpty();
    }

    /// The lines of the file, with the answers of a server.
    private static List<String> answered(Path file, String kubeconfig) throws Exception {
        List<String> lines = new ArrayList<>();
        try (RawClient client = RawClient.of(kubeconfig)) {
            for (String line : Files.readAllLines(file)) {
                lines.add(
                        line.startsWith(ANSWER) ? ANSWER + answer(client, lines.getLast()) : line);
            }
        }
        return lines;
    }

    private static String answer(RawClient client, String request) throws Exception {
        String[] words = request.split(" ", 3);
        String verb = words[0];
        var response =
                client.send(
                        PATCHES.containsKey(verb)
                                ? "PATCH"
                                : verb.replace("TABLE", "GET").replace("YAML", "POST"),
                        words[1],
                        words.length == 3 ? words[2] : "",
                        "Content-Type",
                        PATCHES.getOrDefault(
                                verb,
                                verb.equals("YAML") ? "application/yaml" : "application/json"),
                        "Accept",
                        "application/json"
                                + (verb.equals("TABLE") ? ";as=Table;v=v1;g=meta.k8s.io" : ""));
        ObjectNode body = (ObjectNode) JSON.readTree(response.body());
        assertThat(response.body())
                .as(request)
                .endsWith(words[1].contains("pretty=true") ? "}" : "}\n");
        String kind = body.path("kind").asText();
        String facts =
                switch (kind) {
                    case "Status" -> status(body);
                    case "Table" ->
                            body.path("columnDefinitions").findValuesAsText("name")
                                    + " "
                                    + body.at("/rows/0/cells");
                    // Controllers may or may not have written by then.
                    default -> verb.equals("DELETE") || verb.equals("GET") ? kind : values(body);
                };
        return response.statusCode() + " " + VARYING.matcher(facts).replaceAll("_");
    }

    private static String status(JsonNode status) {
        return status.path("reason").asText("-")
                + " "
                + status.at("/details/causes")
                        .valueStream()
                        .map(cause ->
                                cause.path("field").asText() + " " + cause.path("reason").asText())
                        .distinct()
                        .sorted()
                        .toList();
    }

    private static String values(ObjectNode object) throws IOException {
        object.withObjectProperty("metadata")
                .retain("generation", "labels", "annotations", "finalizers");
        if (object.path("kind").asText().equals("CertificateSigningRequest")) {
            object.withObjectProperty("spec").remove(List.of("username", "extra"));
        }
        return JSON.writeValueAsString(object.remove(List.of("kind", "apiVersion")));
    }
}
