package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An `if` or `unless` in a table of rules. Its test passes if any of the fields matches any of the
/// operands.
///
/// @param expected true for `if`
/// @param ofSize whether the size of a field is compared instead of its value
@SuppressWarnings("ArrayRecordComponent") // Never compared; every write iterates them.
record RuleCondition(
        boolean expected, RuleFieldPath[] paths, boolean ofSize, Test test, RuleText[] operands) {
    private static final Pattern FORM = Pattern.compile("(#?)(.+?)([?<>]|[~^$]?=|$)(.*)");
    private static final String REPEATED = "repeated(";

    enum Test {
        SET,
        PRESENT,
        EQUALS,
        STARTS_WITH,
        ENDS_WITH,
        CONTAINS,
        LESS,
        GREATER,
        REPEATED
    }

    /// @throws IllegalArgumentException for an invalid condition
    static RuleCondition parse(boolean expected, String text) {
        if (text.startsWith(REPEATED)) {
            String paths = text.substring(REPEATED.length(), text.length() - 1);
            return new RuleCondition(
                    expected, RuleFieldPath.parseAll(paths), false, Test.REPEATED, new RuleText[0]);
        }
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw new IllegalArgumentException("invalid condition: " + text);
        }
        Test test =
                switch (form.group(3)) {
                    case "?" -> Test.PRESENT;
                    case "=" -> Test.EQUALS;
                    case "^=" -> Test.STARTS_WITH;
                    case "$=" -> Test.ENDS_WITH;
                    case "~=" -> Test.CONTAINS;
                    case "<" -> Test.LESS;
                    case ">" -> Test.GREATER;
                    default -> Test.SET;
                };
        RuleText[] operands =
                Stream.of(form.group(4).split("\\|", -1))
                        .map(RuleText::parse)
                        .toArray(RuleText[]::new);
        return new RuleCondition(
                expected,
                RuleFieldPath.parseAll(form.group(2)),
                !form.group(1).isEmpty(),
                test,
                operands);
    }

    /// @param seen the values that `repeated` has found in the earlier elements of the list
    boolean holds(ValidatedField structure, Set<String> seen) {
        if (test == Test.REPEATED) {
            String key =
                    Stream.of(paths)
                            .map(path -> path.in(structure).text())
                            .collect(Collectors.joining(", "));
            return seen.add(key) != expected;
        }
        for (RuleFieldPath path : paths) {
            if (anyMatches(path.start(structure).value(), path.first(), structure)) {
                return expected;
            }
        }
        return !expected;
    }

    private boolean anyMatches(
            JsonNode start, RuleFieldPath.@Nullable Step first, ValidatedField structure) {
        JsonNode value = start;
        for (var step = first; step != null; step = step.next()) {
            if (step.isEachElement()) {
                var rest = step.next();
                return value.valueStream().anyMatch(each -> anyMatches(each, rest, structure));
            }
            value = value.path(step.name());
        }
        return matches(ofSize ? size(value) : value, structure);
    }

    private boolean matches(JsonNode value, ValidatedField structure) {
        for (RuleText operand : operands) {
            if (matches(value, operand.in(structure))) {
                return true;
            }
        }
        return false;
    }

    private boolean matches(JsonNode value, String operand) {
        return switch (test) {
            // An empty text or list is the same as none; an empty structure is one.
            case SET ->
                    ValidatedField.isPresent(value)
                            && (value.isTextual()
                                    ? !value.asText().isEmpty()
                                    : !value.isArray() || !value.isEmpty());
            case PRESENT -> ValidatedField.isPresent(value);
            case EQUALS ->
                    (operand.equals("true") && !value.isTextual())
                            ? value.asBoolean()
                            : value.asText("").equals(operand);
            case STARTS_WITH -> value.asText("").startsWith(operand);
            case ENDS_WITH -> value.asText("").endsWith(operand);
            case CONTAINS -> value.asText("").contains(operand);
            case LESS -> compare(value, Long.parseLong(operand)) < 0;
            case GREATER -> compare(value, Long.parseLong(operand)) > 0;
            case REPEATED -> throw new IllegalStateException("repeated has no operands");
        };
    }

    private static JsonNode size(JsonNode value) {
        return IntNode.valueOf(value.isContainerNode() ? value.size() : value.asText("").length());
    }

    private static int compare(JsonNode value, long limit) {
        if (!value.isTextual()) {
            return Long.compare(value.asLong(0), limit);
        }
        BigDecimal amount = Quantity.amount(value.asText()).orElse(BigDecimal.ZERO);
        return amount.compareTo(BigDecimal.valueOf(limit));
    }
}
