package io.leme.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.leme.gateway.admission.warning.ObjectWarnings;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.KubernetesRelease;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Writes of built-in kinds, with the answers of kube-apiserver.
///
/// `= APIVERSION KIND PLURAL [OBJECT]` names the kind of the following requests, and what its new
/// objects have in common; the plural of a kind without namespaces begins with a slash. A request
/// is `VERB NAME[/SUBRESOURCE][?QUERY] [YAML]`. `TRY` is the dry run of a `POST`, and `PATCH`,
/// `STRATEGIC` and `APPLY` are the types of patches. `TABLE` gets a table. The indented answer has
/// the code, all errors (`!`) and warnings (`~`), and maybe the field managers (`@`) and the values
/// at some pointers.
class KindTranscriptsTest {
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final ObjectMapper JSON =
            new ObjectMapper().configure(JsonNodeFeature.WRITE_PROPERTIES_SORTED, true);
    private static final Map<String, String> PATCHES =
            Map.of(
                    "PATCH",
                    "application/merge-patch+json",
                    "STRATEGIC",
                    "application/strategic-merge-patch+json",
                    "APPLY",
                    "application/apply-patch+yaml");

    @ParameterizedTest
    @CsvSource({
        "field-managers.txt,V1_37",
        "subresources.txt,V1_37",
        "new-objects.txt,V1_37",
        "release-1.37.txt,V1_37",
        "release-1.35.txt,V1_35"
    })
    void theAnswersAreThoseOfKubernetes(
            String file, KubernetesRelease release, @TempDir Path folder) throws IOException {
        List<String> differences = new ArrayList<>();
        String[] kind = {};
        int requests = 0;
        try (InProcessApi api =
                        new InProcessApi(folder, Features.of(release), new ObjectWarnings());
                InputStream in = KindTranscriptsTest.class.getResourceAsStream(file)) {
            for (String step : new String(in.readAllBytes(), UTF_8).split("\n+(?! )")) {
                if (step.startsWith("=")) {
                    kind = step.substring(2).split(" ", 4);
                } else if (!step.startsWith("#")) {
                    requests++;
                    List<String> lines = step.lines().map(String::strip).toList();
                    List<String> expected = lines.subList(1, lines.size());
                    Set<String> answer =
                            describe(send(api, kind, lines.getFirst().split(" ", 3)), expected);
                    String request = "\n" + kind[1] + " " + lines.getFirst();
                    expected.stream()
                            .filter(each -> !answer.contains(each))
                            .forEach(each -> differences.add(request + "\n  lacks " + each));
                    answer.stream()
                            .filter(each -> !expected.contains(each))
                            .forEach(each -> differences.add(request + "\n  has   " + each));
                }
            }
        }

        assertThat(requests).isGreaterThan(20);
        assertThat(differences).isEmpty();
    }

    @Test
    void anErrorHasWarningsToo(@TempDir Path folder) throws IOException {
        try (InProcessApi api = new InProcessApi(folder)) {
            Reply reply =
                    api.send("GET", "/api/v1/namespaces/default/endpoints/none", "", "", "admin");

            assertThat(reply.code()).isEqualTo(404);
            assertThat(reply.fields()).extracting(HttpField::name).contains("warning");
        }
    }

    private static Reply.Full send(InProcessApi api, String[] kind, String[] request)
            throws IOException {
        String verb = request[0];
        String name = request[1].split("[/?]")[0];
        String all =
                (kind[0].contains("/") ? "/apis/" : "/api/")
                        + kind[0]
                        + (kind[2].startsWith("/") ? "" : "/namespaces/default/")
                        + kind[2];
        if (verb.equals("TABLE")) {
            return (Reply.Full)
                    api.send(
                            "GET",
                            all + "/" + name,
                            Map.of("accept", "application/json;as=Table;v=v1;g=meta.k8s.io"),
                            "",
                            "admin");
        }
        boolean creates = verb.equals("POST") || verb.equals("TRY");
        ObjectNode body = (ObjectNode) YAML.readTree(request.length > 2 ? request[2] : "{}");
        if (creates && kind.length > 3) {
            body = merged((ObjectNode) YAML.readTree(kind[3]), body);
        }
        if (creates || verb.equals("APPLY")) {
            body.put("apiVersion", kind[0])
                    .put("kind", kind[1])
                    .withObjectProperty("metadata")
                    .put("name", name);
        }
        String query = verb.equals("TRY") ? "?dryRun=All" : request[1].substring(name.length());
        return (Reply.Full)
                api.send(
                        PATCHES.containsKey(verb) ? "PATCH" : verb.replace("TRY", "POST"),
                        creates ? all + query : all + "/" + request[1],
                        PATCHES.getOrDefault(verb, "application/json"),
                        body.toString(),
                        "admin");
    }

    private static ObjectNode merged(ObjectNode common, ObjectNode own) {
        own.properties()
                .forEach(each ->
                        common.set(
                                each.getKey(),
                                common.get(each.getKey()) instanceof ObjectNode base
                                                && each.getValue() instanceof ObjectNode more
                                        ? merged(base, more)
                                        : each.getValue()));
        return common;
    }

    private static Set<String> describe(Reply.Full reply, List<String> expected)
            throws IOException {
        JsonNode body = JSON.readTree(reply.body());
        Set<String> lines = new TreeSet<>(Set.of(Integer.toString(reply.code())));
        if (reply.code() >= 400) {
            JsonNode causes = body.at("/details/causes");
            causes.forEach(each ->
                    lines.add(
                            error(
                                    each.path("field").asText()
                                            + ": "
                                            + each.path("message").asText())));
            if (causes.isEmpty()) {
                lines.add(error(body.path("message").asText()));
            }
            return lines;
        }
        for (HttpField field : reply.fields()) {
            if (field.name().equals("warning")) {
                lines.add(
                        "~ " + JSON.readTree(field.value().substring("299 - ".length())).asText());
            }
        }
        for (String line : expected) {
            if (line.startsWith("@")) {
                lines.addAll(managers(body));
            } else if (line.startsWith("/")) {
                String pointer = line.split(" ")[0];
                lines.add(
                        body.at(pointer).isMissingNode()
                                ? pointer
                                : pointer + " " + JSON.writeValueAsString(body.at(pointer)));
            }
        }
        return lines;
    }

    private static List<String> managers(JsonNode object) {
        List<String> lines = new ArrayList<>();
        for (JsonNode each : object.at("/metadata/managedFields")) {
            lines.add(
                    "@ %s %s %s %s"
                            .formatted(
                                    each.path("manager").asText(),
                                    each.path("operation").asText(),
                                    each.path("apiVersion").asText(),
                                    each.path("fieldsV1")));
        }
        return lines.isEmpty() ? List.of("@") : lines;
    }

    /// The first line, without examples and without structures, which Kubernetes shows as Go types.
    private static String error(String message) {
        return "! "
                + message.split("\n| \\(e\\.g\\. ")[0]
                        .replaceAll("value: \\[?\\{.*}]?", "value: …")
                        .strip();
    }
}
