package io.leme.gateway.kind.validation;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A path in a table of rules, such as `spec.ports[].name` or `data[tls.crt]`.
///
/// @param enclosing whether it starts at the nearest enclosing structure that has its first field
/// @param first null for the structure itself
record RuleFieldPath(boolean enclosing, @Nullable Step first) {
    private static final Pattern STEP = Pattern.compile("\\[([^]]*)]|[^.*^\\[]+");

    /// @param bracketed whether it is the key of a map, or with an empty name all elements
    record Step(String name, boolean bracketed, @Nullable Step next) {
        boolean isEachElement() {
            return bracketed && name.isEmpty();
        }
    }

    static RuleFieldPath parse(String text) {
        return new RuleFieldPath(text.startsWith("^"), steps(STEP.matcher(text)));
    }

    private static @Nullable Step steps(Matcher rest) {
        if (!rest.find()) {
            return null;
        }
        boolean bracketed = rest.group(1) != null;
        // The JSON parser interns names too, so lookups succeed by identity.
        return new Step(rest.group(bracketed ? 1 : 0).intern(), bracketed, steps(rest));
    }

    /// Parses paths that are separated by commas.
    static RuleFieldPath[] parseAll(String text) {
        return Stream.of(text.split(",")).map(RuleFieldPath::parse).toArray(RuleFieldPath[]::new);
    }

    ValidatedField start(ValidatedField structure) {
        return enclosing && first != null ? structure.enclosingWith(first.name()) : structure;
    }

    /// The field of a path without `[]`.
    ValidatedField in(ValidatedField structure) {
        ValidatedField field = start(structure);
        for (Step step = first; step != null; step = step.next()) {
            field = field.at(step, field.value().path(step.name()));
        }
        return field;
    }
}
