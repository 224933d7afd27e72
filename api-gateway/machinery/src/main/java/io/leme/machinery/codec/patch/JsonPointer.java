package io.leme.machinery.codec.patch;

import io.leme.machinery.meta.status.ApiErrors;
import java.util.Arrays;
import java.util.List;

/// A parsed JSON pointer (RFC 6901).
///
/// @param text as written
/// @param parts unescaped; empty for the whole document
record JsonPointer(String text, List<String> parts) {
    JsonPointer {
        parts = List.copyOf(parts);
    }

    /// Text before the first slash is ignored, as in the library that Kubernetes uses.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException Invalid when it has no slash
    static JsonPointer parse(String text) {
        if (text.isEmpty()) {
            return new JsonPointer(text, List.of());
        }
        if (!text.contains("/")) {
            throw ApiErrors.notApplicable();
        }
        return new JsonPointer(
                text,
                Arrays.stream(text.substring(text.indexOf('/') + 1).split("/", -1))
                        .map(part -> part.replace("~1", "/").replace("~0", "~"))
                        .toList());
    }

    boolean isRoot() {
        return parts.isEmpty();
    }

    String last() {
        return parts.getLast();
    }

    List<String> parents() {
        return parts.subList(0, parts.size() - 1);
    }

    /// Whether the other pointer leads to a part of this one's value.
    boolean isAncestorOf(JsonPointer other) {
        return other.parts.size() > parts.size()
                && other.parts.subList(0, parts.size()).equals(parts);
    }

    @Override
    public String toString() {
        return text;
    }
}
