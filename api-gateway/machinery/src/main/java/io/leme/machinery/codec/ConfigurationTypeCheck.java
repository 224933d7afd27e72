package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.OwnershipGranularity;
import io.leme.machinery.meta.status.GoText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds a value of the wrong JSON type in the configuration of a server-side apply, and words the
/// error as the field manager of Kubernetes does.
final class ConfigurationTypeCheck {
    private ConfigurationTypeCheck() {}

    static Optional<String> firstProblem(ObjectNode configuration, ObjectSchema schema) {
        return fields("", configuration, schema).findFirst();
    }

    private static Stream<String> fields(String path, JsonNode object, ObjectSchema schema) {
        return schema.fields().values().stream()
                .filter(field -> object.has(field.name()))
                .flatMap(field ->
                        problems(
                                path + "." + field.name(),
                                object.get(field.name()),
                                field.type(),
                                field.ownership()));
    }

    private static Stream<String> problems(
            String path, JsonNode value, FieldType type, OwnershipGranularity ownership) {
        if (value.isNull()) {
            return Stream.empty();
        }
        return switch (type) {
            case FieldType.Anything _ -> Stream.empty();
            case FieldType.Scalar scalar -> scalar(path, value, scalar);
            case FieldType.Structure(ObjectSchema inner) ->
                    value.isObject() ? fields(path, value, inner) : expected(path, "map", value);
            case FieldType.MapOf(FieldType element) ->
                    value.isObject()
                            ? value.propertyStream()
                                    .flatMap(each ->
                                            problems(
                                                    path + "." + each.getKey(),
                                                    each.getValue(),
                                                    element,
                                                    ownership))
                            : expected(path, "map", value);
            case FieldType.ListOf(FieldType element) ->
                    value.isArray()
                            ? IntStream.range(0, value.size())
                                    .boxed()
                                    .flatMap(i ->
                                            problems(
                                                    path + "[" + step(value, i, ownership) + "]",
                                                    value.get(i),
                                                    element,
                                                    ownership))
                            : expected(path, "list", value);
        };
    }

    private static String step(JsonNode list, int index, OwnershipGranularity ownership) {
        JsonNode element = list.get(index);
        return ownership instanceof OwnershipGranularity.ByKey(List<String> keys)
                ? keys.stream()
                        .filter(element::has)
                        .sorted()
                        .map(key -> key + "=" + element.get(key))
                        .collect(Collectors.joining(","))
                : Integer.toString(index);
    }

    private static Stream<String> scalar(String path, JsonNode value, FieldType.Scalar type) {
        return switch (type) {
            case STRING, BYTES ->
                    value.isTextual()
                            ? Stream.empty()
                            : Stream.of(
                                    "%s: expected string, got &value.valueUnstructured{Value:%s}"
                                            .formatted(path, GoText.map(value)));
            case INT32, INT64, NUMBER ->
                    value.isNumber()
                            ? Stream.empty()
                            : Stream.of(
                                    "%s: expected numeric (int or float), got %s"
                                            .formatted(path, GoText.type(value)));
            case BOOLEAN -> value.isBoolean() ? Stream.empty() : expected(path, "boolean", value);
            case TIME, MICRO_TIME, DURATION, QUANTITY, INT_OR_STRING -> Stream.empty();
        };
    }

    private static Stream<String> expected(String path, String type, JsonNode value) {
        return Stream.of(path + ": expected " + type + ", got &{" + GoText.map(value) + "}");
    }
}
