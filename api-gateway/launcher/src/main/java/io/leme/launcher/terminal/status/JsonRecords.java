package io.leme.launcher.terminal.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.launcher.terminal.api.TerminalFailure;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads the records of a gateway's report, because Jackson would inspect their classes for 50 ms.
/// Unknown fields are ignored, and absent ones are null or zero, so that releases may differ.
final class JsonRecords {
    private JsonRecords() {}

    /// @throws TerminalFailure if the document does not fit the record
    static <R extends Record> List<R> list(JsonNode array, Class<R> type) {
        return list(array, (Type) type).stream().map(type::cast).toList();
    }

    private static List<Object> list(JsonNode array, Type element) {
        if (!array.isArray() || array.valueStream().anyMatch(JsonNode::isNull)) {
            throw unknownForm();
        }
        return array.valueStream()
                .map(each -> Objects.requireNonNull(read(each, element)))
                .toList();
    }

    private static @Nullable Object read(JsonNode value, Type type) {
        if (type.equals(long.class)) {
            return value.asLong();
        } else if (type.equals(double.class)) {
            return value.asDouble();
        } else if (type.equals(boolean.class)) {
            return value.asBoolean();
        } else if (value.isNull() || value.isMissingNode()) {
            return null;
        } else if (type instanceof ParameterizedType list) {
            return list(value, list.getActualTypeArguments()[0]);
        } else if (type instanceof Class<?> named && named.isEnum()) {
            return Arrays.stream(named.getEnumConstants())
                    .filter(each -> each.toString().equalsIgnoreCase(value.asText()))
                    .findAny()
                    .orElseThrow(JsonRecords::unknownForm);
        }
        return type.equals(String.class) ? value.asText() : record(value, (Class<?>) type);
    }

    private static Object record(JsonNode fields, Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        try {
            return type.getConstructor(
                            Arrays.stream(components)
                                    .map(RecordComponent::getType)
                                    .toArray(Class<?>[]::new))
                    .newInstance(
                            Arrays.stream(components)
                                    .map(each ->
                                            read(
                                                    fields.path(each.getName()),
                                                    each.getGenericType()))
                                    .toArray());
        } catch (ReflectiveOperationException _) {
            throw unknownForm();
        }
    }

    private static TerminalFailure unknownForm() {
        return new TerminalFailure("the gateway's report has an unknown form");
    }
}
