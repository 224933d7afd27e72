package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.status.ErrorLimits;
import java.util.Map;
import java.util.TreeMap;

/// The elements of paths in `fieldsV1`: `f:name` is a field, `k:{"name":"x"}` the element of a list
/// with this key, `v:"x"` one with this value, `i:0` one with this index.
final class PathElement {
    private static final String SELF = ".";

    private PathElement() {}

    static String field(String name) {
        return "f:".concat(name);
    }

    /// Appends a key or a value. Nearly all are plain strings and integers, which need no
    /// generator.
    static StringBuilder appendJson(StringBuilder element, JsonNode value) {
        if (value.isTextual() && needsNoEscapes(value.textValue())) {
            return element.append('"').append(value.textValue()).append('"');
        }
        return element.append(value.isIntegralNumber() ? value.asText() : value.toString());
    }

    private static boolean needsNoEscapes(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ' || next == '"' || next == '\\') {
                return false;
            }
        }
        return true;
    }

    /// Whether the JSON is a valid `fieldsV1`, in which each element has one of these forms.
    static boolean areAllValid(JsonNode json) {
        if (!json.isObject()) {
            return false;
        }
        for (Map.Entry<String, JsonNode> each : json.properties()) {
            if (!isValid(each.getKey()) || !areAllValid(each.getValue())) {
                return false;
            }
        }
        return true;
    }

    private static boolean isValid(String element) {
        if (element.startsWith("f:") || element.equals(SELF)) {
            return true;
        }
        if (element.startsWith("v:")) {
            return element.length() > 2;
        }
        return element.startsWith("k:{")
                ? element.length() > 3 && element.endsWith("}")
                : element.matches("i:-?[0-9]+");
    }

    /// The `fieldsV1` of a client in the form that is stored: with sorted elements, and without
    /// those that say nothing.
    static JsonNode sorted(JsonNode json) {
        return isSorted(json) ? json : sortedCopy(json);
    }

    private static JsonNode sortedCopy(JsonNode json) {
        Map<String, JsonNode> elements = new TreeMap<>();
        for (Map.Entry<String, JsonNode> each : json.properties()) {
            boolean self = each.getKey().equals(SELF);
            elements.put(
                    each.getKey(),
                    self ? JsonNodeFactory.instance.objectNode() : sortedCopy(each.getValue()));
        }
        ObjectNode sorted = JsonNodeFactory.instance.objectNode();
        if (elements.size() > 1 || !elements.containsKey(SELF)) {
            sorted.setAll(elements);
        }
        return sorted;
    }

    private static boolean isSorted(JsonNode json) {
        String last = "";
        for (Map.Entry<String, JsonNode> each : json.properties()) {
            boolean inOrder = each.getKey().compareTo(last) > 0;
            last = each.getKey();
            JsonNode child = each.getValue();
            if (!inOrder || !(child.isEmpty() || (!last.equals(SELF) && isSorted(child)))) {
                return false;
            }
        }
        return !last.equals(SELF);
    }

    /// An element in readable form: `.name`, `[name="x"]` or `[="x"]`.
    static String describe(String element) {
        String rest = element.substring(2);
        if (element.startsWith("f:")) {
            return "." + rest;
        }
        if (element.startsWith("v:")) {
            return "[=" + rest + "]";
        }
        String pairs = rest.substring(1, rest.length() - 1);
        return "[" + pairs.replaceAll("\"([^\"]*)\":", "$1=") + "]";
    }

    /// A path in readable form with one more element.
    static String below(String path, String element) {
        return ErrorLimits.path(path + describe(element));
    }
}
