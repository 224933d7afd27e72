package io.leme.gateway.cel.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.BaseEncoding;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import io.leme.machinery.meta.KubernetesTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Converts the results of expressions to JSON.
public final class CelValueToJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private CelValueToJson() {}

    /// @throws IllegalArgumentException if a value has no form in JSON
    public static JsonNode of(Object value) {
        return switch (value) {
            case String text -> NODES.textNode(text);
            case Boolean flag -> NODES.booleanNode(flag);
            case Long number -> NODES.numberNode(number);
            case Number number -> NODES.numberNode(number.doubleValue());
            case NullValue _ -> NODES.nullNode();
            case Instant time -> NODES.textNode(KubernetesTime.seconds(time));
            case CelByteString bytes ->
                    NODES.textNode(BaseEncoding.base64().encode(bytes.toByteArray()));
            case List<?> list -> {
                ArrayNode array = NODES.arrayNode();
                list.forEach(each -> array.add(of(each)));
                yield array;
            }
            case Map<?, ?> map -> {
                ObjectNode object = NODES.objectNode();
                map.forEach((key, each) -> put(object, String.valueOf(key), each));
                yield object;
            }
            default ->
                    throw new IllegalArgumentException(
                            "a value of " + value.getClass().getSimpleName() + " has no JSON form");
        };
    }

    /// A field whose value is an absent optional is left out.
    private static void put(ObjectNode object, String key, Object value) {
        Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        if (present != null) {
            object.set(key, of(present));
        }
    }
}
