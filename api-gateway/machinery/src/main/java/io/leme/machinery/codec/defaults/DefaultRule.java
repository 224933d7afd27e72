package io.leme.machinery.codec.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.JsonFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// One line of the table of defaults.
///
/// @param path field names from the structure down to the field
/// @param source returns the default value for a structure
/// @param condition when the default applies
/// @param replaces present values that the default replaces
record DefaultRule(
        List<String> path,
        UnaryOperator<JsonNode> source,
        Predicate<JsonNode> condition,
        Replaces replaces) {
    DefaultRule {
        path = List.copyOf(path);
    }

    /// The present values that a default replaces. An empty text is always replaced, because no
    /// client means it.
    enum Replaces {
        /// Only an absent field.
        NOTHING,
        /// An absent field or a zero, which typed clients send for an unset field.
        ZERO,
        /// Any value, because the field is an alias of another one.
        ANYTHING
    }

    /// @throws IllegalArgumentException for an invalid line
    static DefaultRule parse(String line) {
        String[] words = line.strip().split(" ");
        Predicate<JsonNode> condition =
                words.length < 4 ? _ -> true : condition(words[2], words[3]);
        return new DefaultRule(path(words[0]), source(words[1]), condition, replaces(words));
    }

    /// Sets the default if the field is unset and the condition holds. The structures on the path
    /// must exist.
    void apply(ObjectNode object) {
        JsonNode owner = JsonFields.at(object, path.subList(0, path.size() - 1));
        if (owner instanceof ObjectNode target
                && condition.test(object)
                && isUnset(target.path(path.getLast()))) {
            JsonNode value = source.apply(object);
            if (!value.isMissingNode()) {
                target.set(path.getLast(), value.deepCopy());
            }
        }
    }

    private boolean isUnset(JsonNode present) {
        boolean empty =
                present.isMissingNode() || (present.isTextual() && present.asText().isEmpty());
        return empty
                || switch (replaces) {
                    case NOTHING -> false;
                    case ZERO -> present.isNumber() && present.asInt() == 0;
                    case ANYTHING -> true;
                };
    }

    private static Predicate<JsonNode> condition(String word, String operand) {
        String[] sides = operand.split("=", 2);
        return switch (word) {
            case "if" -> sides.length == 1 ? has(path(operand)) : isOneOf(sides[0], list(sides[1]));
            case "unless" -> has(path(operand)).negate();
            case "unless-other-than" -> hasOnly(list(operand));
            default -> throw new IllegalArgumentException("no such condition: " + word);
        };
    }

    private static Predicate<JsonNode> has(List<String> path) {
        return object -> !JsonFields.at(object, path).isMissingNode();
    }

    private static Predicate<JsonNode> isOneOf(String field, List<String> values) {
        return object -> values.contains(object.path(field).asText(""));
    }

    private static Predicate<JsonNode> hasOnly(List<String> fields) {
        return object -> {
            boolean onlyListed = true;
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                onlyListed &= fields.contains(field.getKey());
            }
            return onlyListed;
        };
    }

    private static Replaces replaces(String[] words) {
        if (words.length != 3) {
            return Replaces.NOTHING;
        }
        return switch (words[2]) {
            case "always" -> Replaces.ANYTHING;
            case "zero" -> Replaces.ZERO;
            default -> throw new IllegalArgumentException("no such word: " + words[2]);
        };
    }

    private static List<String> list(String words) {
        return Arrays.asList(words.split("\\|"));
    }

    private static List<String> path(String dotted) {
        return Arrays.asList(dotted.split("\\."));
    }

    private static UnaryOperator<JsonNode> source(String text) {
        if (text.startsWith("=")) {
            List<String> other = path(text.substring(1));
            return object -> JsonFields.at(object, other);
        }
        try {
            JsonNode constant = JsonText.parseAny(text.getBytes(StandardCharsets.UTF_8));
            return _ -> constant;
        } catch (IOException broken) {
            throw new IllegalArgumentException("not JSON: " + text, broken);
        }
    }
}
