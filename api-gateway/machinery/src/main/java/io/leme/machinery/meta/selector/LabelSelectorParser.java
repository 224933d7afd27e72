package io.leme.machinery.meta.selector;

import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A recursive descent parser for label selectors, with the error texts of Kubernetes' parser.
final class LabelSelectorParser {
    private static final String OPERATORS = "in, notin, =, ==, !=, gt, lt";
    private static final String SYMBOLS = "=!(),><";
    private static final String BLANKS = " \t\r\n";

    private final String text;
    private int position;

    /// The next word or symbol; empty at the end of the text.
    private String next = "";

    LabelSelectorParser(String text) {
        this.text = text;
        take();
    }

    LabelSelector parse() {
        List<LabelRequirement> requirements = new ArrayList<>();
        while (!next.isEmpty()) {
            if (!startsRequirement(next)) {
                throw found(next, ", expected: !, identifier, or 'end of string'");
            }
            requirements.add(requirement());
            String separator = take();
            if (separator.isEmpty()) {
                break;
            }
            if (!separator.equals(",")) {
                throw found(separator, ", expected: ',' or 'end of string'");
            }
            if (!startsRequirement(next)) {
                throw found(next, ", expected: identifier after ','");
            }
        }
        requirements.sort(Comparator.comparing(LabelRequirement::key));
        return new LabelSelector(requirements);
    }

    private LabelRequirement requirement() {
        boolean negated = next.equals("!");
        if (negated) {
            take();
        }
        String key = take();
        if (!isWord(key)) {
            throw inRequirement(found(key, ", expected: identifier"));
        }
        List<String> problems = NameRules.qualifiedName(key);
        if (!problems.isEmpty()) {
            throw invalid("<nil>", key, problems);
        }

        if (negated) {
            return new LabelRequirement.DoesNotExist(key);
        }
        if (next.isEmpty() || next.equals(",")) {
            return new LabelRequirement.Exists(key);
        }
        return binary(key, take());
    }

    private LabelRequirement binary(String key, String operator) {
        return switch (operator) {
            case "=", "==" -> new LabelRequirement.In(key, checked(key, exactValue()));
            case "!=" -> new LabelRequirement.NotIn(key, checked(key, exactValue()));
            case ">" -> new LabelRequirement.Compared(key, true, number(exactValue()));
            case "<" -> new LabelRequirement.Compared(key, false, number(exactValue()));
            case "in" -> new LabelRequirement.In(key, checked(key, values()));
            case "notin" -> new LabelRequirement.NotIn(key, checked(key, values()));
            default -> throw inRequirement(found(operator, ", expected: " + OPERATORS));
        };
    }

    private Set<String> exactValue() {
        if (next.isEmpty() || next.equals(",")) {
            return Set.of("");
        }

        String value = take();
        if (!isWord(value)) {
            throw inRequirement(found(value, ", expected: identifier"));
        }
        return Set.of(value);
    }

    private Set<String> values() {
        String open = take();
        if (!open.equals("(")) {
            throw inRequirement(found(open, " expected: '('"));
        }

        Set<String> values = new TreeSet<>();
        boolean expectValue = true;
        while (true) {
            String token = take();
            if (isWord(token) && expectValue) {
                values.add(token);
                expectValue = false;
            } else if (token.equals(",") || token.equals(")")) {
                // An empty value may stand between two commas, or next to a parenthesis.
                if (expectValue) {
                    values.add("");
                }
                if (token.equals(")")) {
                    return values;
                }
                expectValue = true;
            } else {
                String expected = expectValue ? "',', ')' or identifier" : "',' or ')'";
                throw inRequirement(found(token, ", expected: " + expected));
            }
        }
    }

    private static Set<String> checked(String key, Set<String> values) {
        int index = 0;
        for (String value : new TreeSet<>(values)) {
            List<String> problems = NameRules.labelValue(value);
            if (!problems.isEmpty()) {
                throw invalid("values[" + index + "][" + key + "]", value, problems);
            }
            index++;
        }
        return values;
    }

    private static long number(Set<String> values) {
        String value = values.iterator().next();
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException notANumber) {
            String why = "for 'Gt', 'Lt' operators, the value must be an integer";
            throw invalid("values[0]", value, List.of(why));
        }
    }

    private static boolean startsRequirement(String token) {
        return isWord(token) || token.equals("!");
    }

    private static boolean isWord(String token) {
        return !token.isEmpty() && isInWord(token.charAt(0));
    }

    private static boolean isInWord(char character) {
        return (SYMBOLS + BLANKS).indexOf(character) < 0;
    }

    /// Returns the next token, and reads the one after it.
    private String take() {
        while (position < text.length() && BLANKS.indexOf(text.charAt(position)) >= 0) {
            position++;
        }
        int start = position;
        while (position < text.length() && isInWord(text.charAt(position))) {
            position++;
        }
        if (position == start && start < text.length()) {
            position += text.startsWith("==", start) || text.startsWith("!=", start) ? 2 : 1;
        }
        String taken = next;
        next = text.substring(start, position);
        return taken;
    }

    private static ApiException found(String token, String expected) {
        return ApiErrors.badRequest("found '" + token + "'" + expected);
    }

    private static ApiException inRequirement(ApiException inner) {
        return ApiErrors.badRequest("unable to parse requirement: " + inner.status().message());
    }

    private static ApiException invalid(String path, String value, List<String> problems) {
        FieldError error = FieldError.invalid(path, value, String.join("; ", problems));
        return inRequirement(ApiErrors.badRequest(error.toString()));
    }
}
