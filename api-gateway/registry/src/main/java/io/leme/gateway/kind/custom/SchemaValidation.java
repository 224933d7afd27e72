package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.format.StringFormat;
import io.leme.machinery.meta.status.ErrorLimits;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Validates values against an OpenAPI schema, with the error messages of Kubernetes. Patterns use
/// Go's syntax.
///
/// Values that an update leaves unchanged are not validated, so that objects can still be updated
/// after their schema became stricter (ratcheting validation).
record SchemaValidation(List<FieldError> errors, SchemaLookups lookups) {
    private static final String MAP_KEYS = "x-kubernetes-list-map-keys";

    /// @param old the previous object; null on create
    static List<FieldError> check(JsonNode object, @Nullable JsonNode old, JsonNode schema) {
        return FieldErrors.collect(errors -> {
            if (!object.equals(old)) {
                new SchemaValidation(errors, new SchemaLookups()).value("", object, old, schema);
            }
        });
    }

    /// @param old differs from the value
    private void value(String path, JsonNode value, @Nullable JsonNode old, JsonNode schema) {

        if (value.isNull() && schema.path("nullable").asBoolean(false)) {
            return;
        }
        boolean typed = hasType(value, schema);
        if (!typed) {
            boolean either = schema.path("x-kubernetes-int-or-string").asBoolean(false);
            String type = either ? "integer,string" : schema.path("type").asText("");
            wrongType(path, kind(value), type);
        }
        allowed(path, value, schema);
        if (!value.isNull()) {
            combinations(path, value, schema);
        }
        if (typed) {
            content(path, value, old, schema);
        }
    }

    private void content(String path, JsonNode value, @Nullable JsonNode old, JsonNode schema) {
        if (value.isObject()) {
            if (schema.path("x-kubernetes-embedded-resource").asBoolean(false)) {
                embedded(path, value);
            }
            object(path, value, old, schema);
        } else if (value.isArray()) {
            array(path, value, old, schema);
        } else if (value.isTextual()) {
            text(path, value.asText(), schema);
        } else if (value.isNumber()) {
            NumberValidation.check(path, value, schema, errors);
        }
    }

    /// Validates the type and metadata of an `x-kubernetes-embedded-resource`.
    private void embedded(String path, JsonNode object) {
        for (String field : List.of("apiVersion", "kind")) {
            if (!object.has(field)) {
                errors.add(FieldError.required(path + "." + field, ""));
            } else if (!object.path(field).isTextual()) {
                errors.add(
                        FieldError.invalid(
                                path + "." + field, object.path(field), "must be a string"));
            } else if (object.path(field).asText().isEmpty()) {
                errors.add(FieldError.invalid(path + "." + field, "", "must not be empty"));
            }
        }
        String kind = object.path("kind").asText("");
        if (!kind.isEmpty()) {
            for (String problem : NameRules.dns1035Label(kind.toLowerCase(Locale.ROOT))) {
                String why = "may have mixed case, but should otherwise match: " + problem;
                errors.add(FieldError.invalid(path + ".kind", kind, why));
            }
        }
        JsonNode metadata = object.path("metadata");
        String place = path + ".metadata";
        if (!metadata.isMissingNode() && !metadata.isObject()) {
            errors.add(FieldError.invalid(place, metadata, "must be an object"));
            return;
        }
        String name = metadata.path("name").asText("");
        if (!name.isEmpty()) {
            report(place + ".name", name, NameRules::pathSegment);
        }
        for (Map.Entry<String, JsonNode> label : metadata.path("labels").properties()) {
            report(place + ".labels", label.getKey(), NameRules::qualifiedName);
            report(place + ".labels", label.getValue().asText(""), NameRules::labelValue);
        }
    }

    private void report(String path, String value, Function<String, List<String>> rule) {
        rule.apply(value).forEach(problem -> errors.add(FieldError.invalid(path, value, problem)));
    }

    private static boolean hasType(JsonNode value, JsonNode schema) {
        if (schema.path("x-kubernetes-int-or-string").asBoolean(false)) {
            return NumberValidation.isWhole(value) || value.isTextual();
        }
        return switch (schema.path("type").asText("")) {
            case "object" -> value.isObject();
            case "array" -> value.isArray();
            case "string" -> value.isTextual();
            case "integer" -> NumberValidation.isWhole(value);
            case "number" -> value.isNumber();
            case "boolean" -> value.isBoolean();
            default -> true;
        };
    }

    private void allowed(String path, JsonNode value, JsonNode schema) {
        JsonNode values = schema.path("enum");
        if (!values.isEmpty() && !lookups.contains(values, value)) {
            List<String> texts = values.valueStream().map(JsonNode::asText).toList();
            errors.add(FieldError.notSupported(path, shown(value), texts));
        }
    }

    private void object(String path, JsonNode value, @Nullable JsonNode old, JsonNode schema) {
        for (JsonNode name : schema.path("required")) {
            if (!value.has(name.asText())) {
                errors.add(FieldError.required(below(path, name.asText()), ""));
            }
        }
        JsonNode others = schema.path("additionalProperties");
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            JsonNode known = schema.path("properties").path(field.getKey());
            JsonNode inner = known.isObject() ? known : others;
            JsonNode before = old == null ? null : old.get(field.getKey());
            if (inner.isObject() && !field.getValue().equals(before)) {
                value(below(path, field.getKey()), field.getValue(), before, inner);
            }
        }
        size(path, value, schema.path("minProperties"), schema.path("maxProperties"));
    }

    private void size(String path, JsonNode value, JsonNode least, JsonNode most) {
        if (least.isNumber() && value.size() < least.asInt()) {
            String unit = value.isArray() ? " items" : " properties";
            invalid(path, value.size(), "should have at least " + least.asInt() + unit);
        }
        if (most.isNumber() && value.size() > most.asInt()) {
            String detail = ": " + value.size() + ": must have at most " + most.asInt() + " items";
            errors.add(new FieldError(FieldError.Type.TOO_MANY, path, detail));
        }
    }

    private void array(String path, JsonNode value, @Nullable JsonNode old, JsonNode schema) {
        size(path, value, schema.path("minItems"), schema.path("maxItems"));
        Map<String, JsonNode> before = byKey(old, schema);
        for (int i = 0; i < value.size(); i++) {
            JsonNode element = value.get(i);
            JsonNode known = before.isEmpty() ? null : before.get(key(element, schema));
            if (!element.equals(known)) {
                value(path + "[" + i + "]", element, known, schema.path("items"));
            }
        }
        unique(path, value, schema);
    }

    /// The elements of a list by their map keys; empty if the list has none.
    private static Map<String, JsonNode> byKey(@Nullable JsonNode list, JsonNode schema) {
        Map<String, JsonNode> elements = new HashMap<>();
        if (list != null && !schema.path(MAP_KEYS).isEmpty()) {
            list.forEach(each -> elements.put(key(each, schema), each));
        }
        return elements;
    }

    private static String key(JsonNode element, JsonNode schema) {
        var key = new StringBuilder();
        for (JsonNode name : schema.path(MAP_KEYS)) {
            key.append(JsonEquality.key(element.path(name.asText(""))));
        }
        return key.toString();
    }

    /// Reports duplicate elements in lists of type `set` and `map`: the first repetition of each.
    private void unique(String path, JsonNode list, JsonNode schema) {
        String kind = schema.path("x-kubernetes-list-type").asText("");
        boolean isSet = kind.equals("set");
        if (!isSet && !kind.equals("map")) {
            return;
        }
        Map<String, Integer> seen = new HashMap<>();
        for (int i = 0; i < list.size(); i++) {
            JsonNode element = list.get(i);
            if (seen.merge(
                            isSet ? JsonEquality.key(element) : key(element, schema),
                            1,
                            Integer::sum)
                    == 2) {
                errors.add(
                        FieldError.duplicate(
                                path + "[" + i + "]",
                                shown(isSet ? element : keyFields(element, schema))));
            }
        }
    }

    /// An object with the map keys that an element has.
    private static JsonNode keyFields(JsonNode element, JsonNode schema) {
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        for (JsonNode name : schema.path(MAP_KEYS)) {
            if (element.has(name.asText(""))) {
                fields.set(name.asText(""), element.get(name.asText("")));
            }
        }
        return fields;
    }

    private void text(String path, String text, JsonNode schema) {
        int length = text.codePointCount(0, text.length());
        JsonNode least = schema.path("minLength");
        if (least.isNumber() && length < least.asInt()) {
            invalid(path, text, "should be at least " + least.asInt() + " chars long");
        }
        JsonNode most = schema.path("maxLength");
        if (most.isNumber() && length > most.asInt()) {
            errors.add(FieldError.tooLong(path, most.asInt()));
        }
        String pattern = schema.path("pattern").asText("");
        if (!pattern.isEmpty() && !lookups.matches(pattern, text)) {
            invalid(path, text, "should match '" + pattern + "'");
        }
        String format = schema.path("format").asText("");
        if (StringFormat.named(format).filter(known -> !known.matches(text)).isPresent()) {
            wrongType(path, text, format);
        }
    }

    /// If no alternative matches, the errors of the first one are reported too.
    private void combinations(String path, JsonNode value, JsonNode schema) {
        List<List<FieldError>> any = each(path, value, schema.path("anyOf"));
        if (!any.isEmpty() && count(any) == 0) {
            mismatch(path, "validate at least one schema (anyOf)");
            errors.addAll(any.getFirst());
        }
        List<List<FieldError>> one = each(path, value, schema.path("oneOf"));
        if (!one.isEmpty() && count(one) != 1) {
            String found = count(one) == 0 ? "none valid" : count(one) + " valid alternatives";
            mismatch(path, "validate one and only one schema (oneOf). Found " + found);
            errors.addAll(count(one) == 0 ? one.getFirst() : List.of());
        }
        List<List<FieldError>> all = each(path, value, schema.path("allOf"));
        all.forEach(errors::addAll);
        if (count(all) < all.size()) {
            String none = count(all) == 0 ? ". None validated" : "";
            mismatch(path, "validate all the schemas (allOf)" + none);
        }
        JsonNode not = schema.path("not");
        if (not.isObject() && separately(path, value, not).isEmpty()) {
            mismatch(path, "not validate the schema (not)");
        }
    }

    /// The errors of the value in each of several schemas.
    private List<List<FieldError>> each(String path, JsonNode value, JsonNode schemas) {
        List<List<FieldError>> results = new ArrayList<>();
        int kept = 0;
        for (JsonNode schema : schemas) {
            List<FieldError> found = separately(path, value, schema);
            // Beyond the limit it only matters whether a schema fails.
            results.add(
                    kept > ErrorLimits.MAX_PROBLEMS && !found.isEmpty()
                            ? List.of(found.getFirst())
                            : found);
            kept += found.size();
        }
        return results;
    }

    private List<FieldError> separately(String path, JsonNode value, JsonNode schema) {
        return FieldErrors.collect(
                found -> new SchemaValidation(found, lookups).value(path, value, null, schema));
    }

    private static long count(List<List<FieldError>> results) {
        return results.stream().filter(List::isEmpty).count();
    }

    /// Kubernetes reports these errors without a field.
    private void mismatch(String path, String rule) {
        errors.add(FieldError.invalid("<nil>", "", GoText.quoted(path) + " must " + rule));
    }

    private void invalid(String path, Object value, String problem) {
        errors.add(FieldError.invalid(path, value, path + " in body " + problem));
    }

    private void wrongType(String path, String value, String type) {
        String problem = " in body must be of type " + type + ": \"" + value + '"';
        errors.add(FieldError.typeInvalid(path, value, path + problem));
    }

    private static Object shown(JsonNode value) {
        return value.isTextual() ? value.asText() : value;
    }

    private static String kind(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT, POJO -> "object";
            case ARRAY -> "array";
            case NUMBER -> value.isIntegralNumber() ? "integer" : "number";
            case BOOLEAN -> "boolean";
            case NULL, MISSING -> "null";
            case STRING, BINARY -> "string";
        };
    }

    private static String below(String path, String name) {
        return ErrorLimits.path(path.isEmpty() ? name : path + "." + name);
    }

    /// Caches the patterns and enums of one validation, so that they are not prepared again for
    /// each element of a list.
    private static final class SchemaLookups {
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
            return enums.computeIfAbsent(values, SchemaLookups::keys)
                    .contains(JsonEquality.key(value));
        }

        private static Set<String> keys(JsonNode values) {
            return values.valueStream().map(JsonEquality::key).collect(Collectors.toSet());
        }
    }
}
