package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.leme.machinery.codec.JsonEquality;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Caches the patterns and enums of one validation, so that they are not prepared again for each
/// element of a list.
final class SchemaLookups {
    private static final int MAX_PATTERNS = 64;

    /// Smaller enums are searched faster than they are indexed.
    private static final int MAX_SEARCHED_VALUES = 16;

    private final Map<String, Pattern> patterns = new HashMap<>();
    private final IdentityHashMap<JsonNode, Set<String>> enums = new IdentityHashMap<>(2);

    /// Invalid patterns match everything: they were refused when the definition was written.
    boolean matches(String pattern, String text) {
        if (patterns.size() > MAX_PATTERNS) {
            patterns.clear();
        }
        try {
            return patterns.computeIfAbsent(pattern, Pattern::compile).matcher(text).find();
        } catch (PatternSyntaxException otherDialect) {
            return true;
        }
    }

    boolean contains(JsonNode values, JsonNode value) {
        if (values.size() <= MAX_SEARCHED_VALUES) {
            return values.valueStream().anyMatch(value::equals);
        }
        return enums.computeIfAbsent(values, SchemaLookups::keys).contains(JsonEquality.key(value));
    }

    private static Set<String> keys(JsonNode values) {
        return values.valueStream().map(JsonEquality::key).collect(Collectors.toSet());
    }
}
