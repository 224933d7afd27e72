package io.leme.gateway.kind.cell;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.gateway.registry.HumanDuration;
import io.leme.gateway.registry.LabelSelectorText;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.view.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/// The cell functions by name, and what they share.
public final class CellFunctions {
    static final String NONE = "<none>";
    static final String UNSET = "<unset>";
    static final String UNKNOWN = "<unknown>";

    private final Map<String, TableColumn.Cell> byName = new HashMap<>();

    private CellFunctions() {}

    /// All cell functions.
    public static Map<String, TableColumn.Cell> byName() {
        CellFunctions cells = new CellFunctions();
        PodCells.addTo(cells);
        WorkloadCells.addTo(cells);
        JobCells.addTo(cells);
        NetworkCells.addTo(cells);
        StorageCells.addTo(cells);
        NodeCells.addTo(cells);
        PolicyCells.addTo(cells);

        DefinitionCells.addTo(cells);
        return Collections.unmodifiableMap(cells.byName);
    }

    /// The cell of a field.
    ///
    /// @param conversion a word of `kinds.txt`; the value is shown as text for any other word
    /// @param absent replaces an empty text
    public static TableColumn.Cell ofField(JsonPointer field, String conversion, String absent) {
        return switch (conversion) {
            case "size" -> (object, _) -> IntNode.valueOf(object.at(field).size());
            case "flag" -> (object, _) -> BooleanNode.valueOf(object.at(field).asBoolean(false));
            case "integer", "number" -> (object, _) -> number(object.at(field), absent);
            default ->
                    (object, now) -> {
                        String text = converted(object.at(field), conversion, now);
                        return TextNode.valueOf(text.isEmpty() ? absent : text);
                    };
        };
    }

    private static JsonNode number(JsonNode value, String absent) {
        boolean shown = value.isNumber() || absent.isEmpty();
        return shown ? LongNode.valueOf(value.asLong(0)) : TextNode.valueOf(absent);
    }

    private static String converted(JsonNode value, String conversion, Instant now) {
        return switch (conversion) {
            case "since" -> since(value, now).orElse("");
            case "list" -> String.join(",", TextList.of(value));
            case "names" -> String.join(",", texts(value, "name"));
            case "images" -> String.join(",", texts(value, "image"));
            case "labels" -> LabelSelector.ofLabels(value).toString();
            case "selector" -> LabelSelectorText.of(value);
            case "reference" -> value.path("kind").asText("") + "/" + value.path("name").asText("");
            default -> value.asText("");
        };
    }

    void text(String name, Function<ObjectNode, String> function) {
        byName.put(name, (object, _) -> TextNode.valueOf(function.apply(object)));
    }

    void flag(String name, Predicate<ObjectNode> function) {
        byName.put(name, (object, _) -> BooleanNode.valueOf(function.test(object)));
    }

    void timed(String name, BiFunction<ObjectNode, Instant, String> function) {
        byName.put(name, (object, now) -> TextNode.valueOf(function.apply(object, now)));
    }

    static String orNone(String text) {
        return text.isEmpty() ? NONE : text;
    }

    /// The values of a field of the elements of a list, without absent ones.
    static List<String> texts(JsonNode list, String field) {
        List<String> texts = new ArrayList<>();
        for (JsonNode element : list) {
            String text = element.path(field).asText("");
            if (!text.isEmpty()) {
                texts.add(text);
            }
        }
        return texts;
    }

    /// The first texts, and the number of further ones.
    static String limited(List<String> texts, int max) {
        if (texts.isEmpty()) {
            return NONE;
        }
        if (texts.size() <= max) {
            return String.join(",", texts);
        }
        return String.join(",", texts.subList(0, max)) + " + " + (texts.size() - max) + " more...";
    }

    private static Optional<String> since(JsonNode time, Instant now) {
        return KubernetesTime.parse(time.asText(""))
                .map(then -> HumanDuration.of(Duration.between(then, now)));
    }

    static Condition condition(ObjectNode object, String type) {
        return Condition.find(object.path("status"), type);
    }
}
