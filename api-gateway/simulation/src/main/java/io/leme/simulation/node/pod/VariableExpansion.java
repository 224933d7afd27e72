package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Replaces `$(NAME)` in the texts of one container, as kubelets do.
///
/// Threads: one.
public final class VariableExpansion {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]+)\\)");
    private static final Pattern MAP_ENTRY =
            Pattern.compile("metadata\\.(labels|annotations)\\['(.+)'\\]");

    /// A bound on expansion, because each variable can double the one before it: `B=$(A)$(A)`.
    private static final int MAX_EXPANDED_CHARS = 256 * 1024;

    private int expandedChars;

    /// The value of a `fieldRef`.
    public static String field(JsonNode pod, String path) {
        Matcher entry = MAP_ENTRY.matcher(path);
        JsonNode value =
                entry.matches()
                        ? pod.path("metadata").path(entry.group(1)).path(entry.group(2))
                        : pod.at("/" + path.replace('.', '/'));
        return value.isArray() ? String.join(",", value.findValuesAsText("ip")) : value.asText("");
    }

    /// @param values a reference for which it has no value stays as it is
    public String expand(String text, Function<String, Optional<String>> values) {
        return REFERENCE
                .matcher(text)
                .replaceAll(found -> {
                    String name = found.group(1);
                    String value = name == null ? "$" : values.apply(name).orElse(found.group());
                    if (expandedChars + value.length() > MAX_EXPANDED_CHARS) {
                        return Matcher.quoteReplacement(found.group());
                    }
                    expandedChars += value.length();
                    return Matcher.quoteReplacement(value);
                });
    }
}
