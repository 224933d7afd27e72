package io.leme.gateway.kind.validation;

import org.jspecify.annotations.Nullable;

/// A text in a table of rules, in which `$(PATH)` stands for the value of a field.
///
/// @param literal the text before the first path
/// @param rest the text after it; null like `path` if there is none
record RuleText(String literal, @Nullable RuleFieldPath path, @Nullable RuleText rest) {
    static RuleText parse(String text) {
        int open = text.indexOf("$(");
        if (open < 0) {
            return new RuleText(text, null, null);
        }
        int close = text.indexOf(')', open);
        return new RuleText(
                text.substring(0, open),
                RuleFieldPath.parse(text.substring(open + 2, close)),
                parse(text.substring(close + 1)));
    }

    String in(ValidatedField structure) {
        return path == null || rest == null
                ? literal
                : literal + path.in(structure).text() + rest.in(structure);
    }
}
