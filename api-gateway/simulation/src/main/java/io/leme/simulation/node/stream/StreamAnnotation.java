package io.leme.simulation.node.stream;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.simulation.config.AnnotationMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// An annotation that specifies the output of a container. Most hold a map in YAML or JSON.
record StreamAnnotation(String key, String text) {

    /// Loaded with the first annotation that is a map.
    private static final class Parser {
        static final YAMLMapper YAML = new YAMLMapper();

        private Parser() {}
    }

    /// @throws ApiException BadRequest if the text is not a map
    JsonNode map() {
        try {
            JsonNode map = Parser.YAML.readTree(text);
            if (!map.isObject()) {
                throw invalid("it is not a map");
            }
            return map;
        } catch (JacksonException e) {
            throw invalid(e.getOriginalMessage());
        }
    }

    /// The value of the key that equals one of the texts, else of the longest key that ends in `*`
    /// and begins one of them.
    ///
    /// @param texts the preferred one first
    static Optional<JsonNode> match(JsonNode map, List<String> texts) {
        return AnnotationMap.matchingKey(map, texts).map(map::get);
    }

    /// An answer as a map. A plain text is short for a map with only the first of the fields.
    ///
    /// @throws ApiException BadRequest if it has other fields
    JsonNode answer(JsonNode value, List<String> fields) {
        if (!value.isObject()) {
            return JsonNodeFactory.instance.objectNode().put(fields.getFirst(), text(value));
        }
        for (Map.Entry<String, JsonNode> each : value.properties()) {
            if (!fields.contains(each.getKey())) {
                throw invalid("the field " + each.getKey() + " is none of " + fields);
            }
        }
        return value;
    }

    /// A text; lists and maps count as their JSON, and an absent value as empty.
    static String text(JsonNode value) {
        return value.isContainerNode() ? value.toString() : value.asText("");
    }

    /// @throws ApiException BadRequest if the field is present, and not a number in the range
    OptionalInt number(JsonNode answer, String field, int least, int most) {
        JsonNode value = answer.path(field);
        if (value.isMissingNode()) {
            return OptionalInt.empty();
        }
        if (!value.isInt() || value.asInt() < least || value.asInt() > most) {
            throw invalid(field + " must be a number from " + least + " to " + most);
        }
        return OptionalInt.of(value.asInt());
    }

    ApiException invalid(String why) {
        return ApiErrors.badRequest("the annotation " + key + " is not valid: " + why);
    }
}
