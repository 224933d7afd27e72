package io.leme.machinery.placement;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.selector.LabelRequirement;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.view.ApiEnum;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Requirements on the labels and the name of a node, all of which must hold. A term without
/// requirements matches no node.
///
/// @param fields requirements on `metadata.name`, the only field that the API allows
public record NodeSelectorTerm(LabelSelector labels, LabelSelector fields) {
    private static final NodeSelectorTerm NO_NODE =
            new NodeSelectorTerm(LabelSelector.EVERYTHING, LabelSelector.EVERYTHING);

    /// Reads `matchExpressions` and `matchFields`. A term that compares a label with something
    /// other than a number matches no node.
    public static NodeSelectorTerm of(JsonNode term) {
        try {
            return new NodeSelectorTerm(
                    selector(term.path("matchExpressions")), selector(term.path("matchFields")));
        } catch (NumberFormatException notANumber) {
            return NO_NODE;
        }
    }

    /// @param nodeLabels returns the value of a label, or null if it is absent
    public boolean matches(String nodeName, Function<String, @Nullable String> nodeLabels) {
        if (fields.isEverything()) {
            return !labels.isEverything() && labels.matches(nodeLabels);
        }
        return fields.matches(_ -> nodeName) && labels.matches(nodeLabels);
    }

    /// The names of the only nodes that can match; empty if the term does not list names.
    public Optional<Set<String>> nodeNames() {
        Set<String> names = null;
        for (LabelRequirement field : fields.requirements()) {
            if (field instanceof LabelRequirement.In(_, Set<String> values)) {
                names = names == null ? new HashSet<>(values) : names;
                names.retainAll(values);
            }
        }
        return Optional.ofNullable(names);
    }

    private static LabelSelector selector(JsonNode expressions) {
        return new LabelSelector(
                expressions.valueStream().map(NodeSelectorTerm::requirement).toList());
    }

    private static LabelRequirement requirement(JsonNode expression) {
        String key = expression.path("key").asText("");
        JsonNode values = expression.path("values");
        Set<String> texts = values.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
        Operator operator =
                ApiEnum.of(Operator.class, expression.path("operator")).orElse(Operator.IN);
        return switch (operator) {
            case NOT_IN -> new LabelRequirement.NotIn(key, texts);
            case EXISTS -> new LabelRequirement.Exists(key);
            case DOES_NOT_EXIST -> new LabelRequirement.DoesNotExist(key);
            case GT, LT ->
                    new LabelRequirement.Compared(
                            key, operator == Operator.GT, Long.parseLong(values.path(0).asText()));
            case IN, EQUAL -> new LabelRequirement.In(key, texts);
        };
    }
}
