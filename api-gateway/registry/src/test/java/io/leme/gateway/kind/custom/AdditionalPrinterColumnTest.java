package io.leme.gateway.kind.custom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.TableColumn;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdditionalPrinterColumnTest {
    private static final Instant NOW = Instant.parse("2026-11-23T01:02:03Z");
    private static final String OBJECT =
            """
            {"metadata": {"name": "a", "creationTimestamp": "2026-11-23T01:00:03Z",
                          "labels": {"example.com/tier": "gold"}},
             "spec": {"size": 3, "half": 0.5, "on": true, "text": "t", "none": null,
                      "ports": [{"name": "http", "port": 80}, {"name": "dns", "port": 53}]},
             "status": {"conditions": [{"type": "Ready", "status": "True"},
                                       {"type": "Synced", "status": "False"}]}}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                ".spec.text | string | \"t\"",
                ".spec.size | integer | 3",
                ".spec.size | string | \"3\"",
                ".spec.half | number | 0.5",
                ".spec.half | integer | 0",
                ".spec.on | boolean | true",
                ".spec.on | string | \"true\"",
                ".spec.text | integer | null",
                ".spec.text | boolean | null",
                ".spec.missing | string | null",
                ".spec.missing.deep[3].er | integer | null",
                ".spec.none | integer | null",
                ".metadata.creationTimestamp | date | \"2m\"",
                ".spec.text | date | \"<invalid>\"",
                ".spec.size | date | null",
                ".spec.ports[1].name | string | \"dns\"",
                ".spec.ports[*].port | integer | 80",
                ".spec.ports[7].port | integer | null",
                ".spec.ports[-1:].port | integer | 53",
                ".spec.ports[0:3].port | integer | null",
                ".spec.ports[1,0].port | integer | 53",
                ".spec.ports[?(@.name!=\"http\")].port | integer | 53",
                ".spec.ports[?(@.port < 80)].port | integer | 53",
                ".spec.ports[?(@.port=='80')].port | integer | null",
                ".spec.ports[?(@.name)].port | integer | 80",
                ".spec..port | integer | 80",
                ".metadata.labels.example\\.com/tier | string | \"gold\"",
                ".metadata.labels['example.com/tier'] | string | \"gold\"",
                ".status.conditions[?(@.type==\"Synced\")].status | string | \"False\"",
                ".status.conditions[?(@.type == 'Ready')].status | string | \"True\"",
                ".status.conditions[?(@.type==\"Gone\")].status | string | null"
            })
    void aCellShowsTheValueAtItsPath(String path, String type, String cell) {
        assertThat(cell(path, type)).hasToString(cell);
    }

    @Test
    void aColumnSaysWhatItIs() {
        ObjectNode column =
                tree("{\"name\": \"Size\", \"type\": \"integer\", \"jsonPath\": \".a\"}");
        column.put("format", "int32").put("priority", 1).put("description", "How large.");

        TableColumn read = AdditionalPrinterColumn.of(column);

        assertThat(read.name()).isEqualTo("Size");
        assertThat(read.type()).isEqualTo("integer");
        assertThat(read.format()).isEqualTo("int32");
        assertThat(read.priority()).isOne();
        assertThat(read.description()).isEqualTo("How large.");
    }

    private static JsonNode cell(String path, String type) {
        ObjectNode column = tree("{}").put("name", "c").put("type", type).put("jsonPath", path);
        return AdditionalPrinterColumn.of(column).cell().of(tree(OBJECT), NOW);
    }

    private static ObjectNode tree(String json) {
        try {
            return (ObjectNode) new ObjectMapper().readTree(json);
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }
}
