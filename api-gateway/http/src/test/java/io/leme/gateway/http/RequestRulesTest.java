package io.leme.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Parameters, options and bodies that contradict the path or each other, and what kube-apiserver
/// answers: `request-rules.txt` beside this class, whose head says how it is written.
class RequestRulesTest {
    private static final String UUID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

    @Test
    void everyRequestIsAnsweredAsKubernetesAnswersIt(@TempDir Path folder) throws IOException {
        List<String> differences = new ArrayList<>();
        try (InProcessApi api = new InProcessApi(folder)) {
            List<String> lines =
                    story().lines()
                            .filter(line -> !line.startsWith("#") && !line.isBlank())
                            .toList();
            for (int i = 0; i < lines.size(); i += 2) {
                String expected = lines.get(i + 1).strip();
                String told = told(api, lines.get(i), expected);
                if (!told.equals(expected)) {
                    differences.add("\n%s\n  %s\n  %s".formatted(lines.get(i), expected, told));
                }
            }
        }

        assertThat(differences).isEmpty();
    }

    private static String told(InProcessApi api, String line, String expected) throws IOException {
        String[] words = line.split(" ", 3);
        String[] verb = words[0].split("@");
        String type =
                switch (verb[0]) {
                    case "PATCH" -> "application/merge-patch+json";
                    case "APPLY" -> "application/apply-patch+yaml";
                    default -> "application/json";
                };
        Reply reply =
                api.send(
                        verb[0].equals("APPLY") ? "PATCH" : verb[0],
                        words[1],
                        type,
                        words.length == 3 ? words[2].replace('\'', '"') : "",
                        verb.length == 2 ? verb[1] : "admin");
        if (!(reply instanceof Reply.Full(int code, _, byte[] body))) {
            return Integer.toString(reply.code());
        }
        JsonNode answer = new ObjectMapper().readTree(body);
        if (code >= 400) {
            String text =
                    "%d %s %s".formatted(code, text(answer, "reason"), text(answer, "message"));
            return text.replaceAll(UUID, "<uid>")
                    .replace("\n", "\\n")
                    .replaceAll("in record \\(\\d+\\)", "in record (<version>)");
        }
        String[] fact = expected.split(" ", 2);
        String pointer = fact.length == 2 ? fact[1].split("=")[0] : "";
        return pointer.isEmpty()
                ? Integer.toString(code)
                : "%d %s=%s".formatted(code, pointer, answer.at(pointer).asText(""));
    }

    private static String text(JsonNode answer, String field) {
        String text = answer.path(field).asText("");
        return text.isEmpty() ? "-" : text;
    }

    private static String story() throws IOException {
        try (InputStream in = RequestRulesTest.class.getResourceAsStream("request-rules.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
