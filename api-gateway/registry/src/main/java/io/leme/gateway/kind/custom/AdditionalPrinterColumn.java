package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.gateway.registry.HumanDuration;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.codec.GoJson;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.KubernetesTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;

/// An entry of `additionalPrinterColumns`: a table column whose cells are read by a JSONPath.
final class AdditionalPrinterColumn {
    private AdditionalPrinterColumn() {}

    /// @throws IllegalArgumentException if the path can't be parsed
    static TableColumn of(JsonNode column) {
        String type = column.path("type").asText("string");
        String path = column.path("jsonPath").asText("");
        JsonPath parsed = JsonPath.parse(path);
        return new TableColumn(
                column.path("name").asText(""),
                type,
                column.path("format").asText(""),
                column.path("description")
                        .asText("Custom resource definition column (in JSONPath format): " + path),
                column.path("priority").asInt(0),
                (object, now) -> cell(parsed.first(object), type, now));
    }

    private static JsonNode cell(JsonNode value, String type, Instant now) {
        if (value.isMissingNode()) {
            return NullNode.instance;
        }
        return switch (type) {
            case "date" -> value.isTextual() ? age(value.asText(), now) : NullNode.instance;
            case "string" -> TextNode.valueOf(text(value));
            case "integer" ->
                    value.isNumber() ? LongNode.valueOf(value.asLong()) : NullNode.instance;
            case "number" -> value.isNumber() ? value : NullNode.instance;
            case "boolean" -> value.isBoolean() ? value : NullNode.instance;
            default -> NullNode.instance;
        };
    }

    private static String text(JsonNode value) {
        return value.isContainerNode()
                ? new String(GoJson.of(JsonFields.sorted(value)), StandardCharsets.UTF_8)
                : value.asText("<no value>");
    }

    private static JsonNode age(String time, Instant now) {
        return TextNode.valueOf(
                KubernetesTime.parse(time)
                        .map(then -> HumanDuration.of(Duration.between(then, now)))
                        .orElse("<invalid>"));
    }
}
