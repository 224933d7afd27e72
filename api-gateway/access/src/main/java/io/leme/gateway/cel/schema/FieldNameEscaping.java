package io.leme.gateway.cel.schema;

import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Escapes field names that are not valid CEL identifiers, as Kubernetes does.
public final class FieldNameEscaping {
    private static final Pattern PARTS = Pattern.compile("__|[.\\-/]");
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Map<String, String> SPELLED =
            Map.of(
                    "__", "__underscores__",
                    ".", "__dot__",
                    "-", "__dash__",
                    "/", "__slash__");

    private static final Pattern WORD = Pattern.compile("__([a-z]+)__");
    private static final Pattern SPELLING = Pattern.compile("__(?:underscores|dot|dash|slash)__");
    private static final Map<String, String> READ =
            SPELLED.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getValue, Map.Entry::getKey));

    /// Reserved words of CEL.
    private static final Set<String> KEYWORDS =
            Set.of(
                    "true",
                    "false",
                    "null",
                    "in",
                    "as",
                    "break",
                    "const",
                    "continue",
                    "else",
                    "for",
                    "function",
                    "if",
                    "import",
                    "let",
                    "loop",
                    "package",
                    "namespace",
                    "return",
                    "var",
                    "void",
                    "while");

    private FieldNameEscaping() {}

    /// The escaped name. Some names have no valid escaping; then the result is no identifier.
    static String escaped(String field) {
        if (KEYWORDS.contains(field)) {
            return "__" + field + "__";
        }
        if (isAlphanumeric(field)) {
            return field;
        }
        return PARTS.matcher(field).replaceAll(part -> SPELLED.getOrDefault(part.group(), ""));
    }

    private static boolean isAlphanumeric(String field) {
        for (int i = 0; i < field.length(); i++) {
            if (!Character.isLetterOrDigit(field.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /// Whether the name is a reserved word, which expressions may also use without escaping.
    static boolean isKeyword(String field) {
        return KEYWORDS.contains(field);
    }

    /// Reverts [#escaped].
    public static String unescaped(String name) {
        Matcher keyword = WORD.matcher(name);
        if (keyword.matches() && KEYWORDS.contains(keyword.group(1))) {
            return keyword.group(1);
        }
        return SPELLING.matcher(name)
                .replaceAll(part -> Matcher.quoteReplacement(READ.getOrDefault(part.group(), "")));
    }

    /// Whether expressions can access the field.
    static boolean isReachable(String field) {
        return IDENTIFIER.matcher(escaped(field)).matches();
    }
}
