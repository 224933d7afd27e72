package io.leme.gateway.kind;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// One line of the table of rules.
///
/// @param path field names from the structure down to the field; empty for the structure itself
/// @param rules of which the first broken one is reported
/// @param condition when the rules apply
record FieldRuleLine(List<String> path, List<FieldRule> rules, Condition condition) {
    private static final String ITSELF = "*";

    /// A word; quoted parts may contain spaces.
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"]|\"[^\"]*\")+");

    FieldRuleLine {
        path = List.copyOf(path);
        rules = List.copyOf(rules);
    }

    /// A condition on another field of the structure.
    ///
    /// @param field empty for no condition
    /// @param values the field has one of these; empty if it only has to be there
    /// @param expected whether the condition is to hold
    record Condition(String field, List<String> values, boolean expected) {
        static final Condition NONE = new Condition("", List.of(), true);

        Condition {
            values = List.copyOf(values);
        }

        boolean holds(JsonNode structure) {
            if (field.isEmpty()) {
                return true;
            }
            JsonNode value = structure.path(field);
            boolean found = values.isEmpty() ? isSet(value) : values.contains(value.asText(""));
            return found == expected;
        }

        /// An empty text or list is the same as none; an empty structure is one.
        private static boolean isSet(JsonNode value) {
            return value.isTextual()
                    ? !value.asText().isEmpty()
                    : !value.isMissingNode()
                            && !value.isNull()
                            && !(value.isArray() && value.isEmpty());
        }

        private static Condition parse(String word, String operand) {
            int equals = operand.indexOf('=');
            return new Condition(
                    equals < 0 ? operand : operand.substring(0, equals),
                    equals < 0
                            ? List.of()
                            : Arrays.asList(operand.substring(equals + 1).split("\\|")),
                    word.equals("if"));
        }
    }

    /// @throws IllegalArgumentException for an invalid line
    static FieldRuleLine parse(String line) {
        List<String> words = WORD.matcher(line).results().map(MatchResult::group).toList();
        int end = words.size();
        Condition condition = Condition.NONE;
        if (end > 3 && List.of("if", "unless").contains(words.get(end - 2))) {
            condition = Condition.parse(words.get(end - 2), words.get(end - 1));
            end -= 2;
        }
        String field = words.getFirst();
        return new FieldRuleLine(
                field.equals(ITSELF) ? List.of() : Arrays.asList(field.split("\\.")),
                words.subList(1, end).stream().map(FieldRuleParser::parse).toList(),
                condition);
    }

    /// The field in a structure.
    ValidatedField in(ValidatedField structure) {
        ValidatedField field = structure;
        for (String name : path) {
            field = field.at(name);
        }
        return field;
    }
}
