package io.leme.simulation.config;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Looks up the keys of annotations that hold a map. A key that ends in `*` matches as a prefix.
public final class AnnotationMap {

    private AnnotationMap() {}

    /// The key that equals one of the texts, or else the longest that matches one as a prefix.
    ///
    /// @param texts the preferred one first
    public static Optional<String> matchingKey(JsonNode map, List<String> texts) {
        return texts.stream()
                .filter(map::has)
                .findFirst()
                .or(() ->
                        map.propertyStream()
                                .map(Map.Entry::getKey)
                                .filter(key -> texts.stream().anyMatch(text -> begins(key, text)))
                                .max(Comparator.comparingInt(String::length)));
    }

    private static boolean begins(String pattern, String text) {
        return pattern.endsWith("*") && text.startsWith(pattern.substring(0, pattern.length() - 1));
    }
}
