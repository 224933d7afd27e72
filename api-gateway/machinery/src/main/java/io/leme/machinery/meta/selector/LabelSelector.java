package io.leme.machinery.meta.selector;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.TextList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A parsed `labelSelector`: requirements that must all hold. An empty selector matches every
/// object.
///
/// @param requirements sorted by key
public record LabelSelector(List<LabelRequirement> requirements) {
    public static final LabelSelector EVERYTHING = new LabelSelector(List.of());

    public LabelSelector {
        requirements = List.copyOf(requirements);
    }

    /// Parses the query parameter: `a=b`, `a==b`, `a!=b`, `a in (x,y)`, `a notin (x,y)`, `a`, `!a`,
    /// `a>1`, `a<1`, joined by commas.
    ///
    /// @throws ApiException BadRequest, with the text of Kubernetes' parser
    public static LabelSelector parse(String text) {
        return text.isEmpty() ? EVERYTHING : new LabelSelectorParser(text).parse();
    }

    /// Reads the `LabelSelector` of an object: `matchLabels` and `matchExpressions`. One that is
    /// absent matches every object.
    public static LabelSelector ofObject(JsonNode selector) {
        return of(selector.path("matchLabels"), selector.path("matchExpressions"));
    }

    /// Reads a plain map of labels, all of which an object must have.
    public static LabelSelector ofLabels(JsonNode labels) {
        return of(labels, List.of());
    }

    private static LabelSelector of(JsonNode labels, Iterable<JsonNode> expressions) {
        List<LabelRequirement> requirements = new ArrayList<>();
        for (Map.Entry<String, JsonNode> label : labels.properties()) {
            requirements.add(
                    new LabelRequirement.In(label.getKey(), Set.of(label.getValue().asText(""))));
        }
        for (JsonNode expression : expressions) {
            requirements.add(requirement(expression));
        }
        requirements.sort(Comparator.comparing(LabelRequirement::key));
        return new LabelSelector(requirements);
    }

    private static LabelRequirement requirement(JsonNode expression) {
        String key = expression.path("key").asText("");
        Set<String> values = Set.copyOf(TextList.of(expression.path("values")));
        return switch (expression.path("operator").asText("")) {
            case "In" -> new LabelRequirement.In(key, values);
            case "NotIn" -> new LabelRequirement.NotIn(key, values);
            case "DoesNotExist" -> new LabelRequirement.DoesNotExist(key);
            default -> new LabelRequirement.Exists(key);
        };
    }

    public boolean isEverything() {
        return requirements.isEmpty();
    }

    public boolean matches(ObjectNode object) {
        ObjectMeta meta = ObjectMeta.of(object);
        return matches(meta::label);
    }

    /// @param labels returns the value of a label, or null if it is absent
    public boolean matches(Function<String, @Nullable String> labels) {
        for (LabelRequirement requirement : requirements) {
            if (!requirement.matches(labels.apply(requirement.key()))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return requirements.stream()
                .map(LabelRequirement::toString)
                .collect(Collectors.joining(","));
    }
}
