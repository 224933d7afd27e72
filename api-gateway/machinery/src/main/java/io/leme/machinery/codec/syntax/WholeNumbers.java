package io.leme.machinery.codec.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/// Turns numbers such as `80.0` into integers. Kubernetes does so wherever a body passes through a
/// map before it becomes an object: in YAML, strategic merge patches and custom kinds.
public final class WholeNumbers {
    /// Whole numbers up to here are exact as floating-point numbers.
    private static final double MAX_EXACT = 1L << 53;

    private WholeNumbers() {}

    /// @param tree changed in place
    public static void convert(JsonNode tree) {
        if (tree instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                field.setValue(converted(field.getValue()));
            }
        } else if (tree instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, converted(list.get(i)));
            }
        }
    }

    private static JsonNode converted(JsonNode value) {
        convert(value);
        return asInteger(value);
    }

    /// A whole number in the node that the parser makes of an integer, so that equal numbers are
    /// equal. Any other value is returned as it is.
    public static JsonNode asInteger(JsonNode value) {
        return isWhole(value) ? of(value.longValue()) : value;
    }

    /// The node that the JSON parser creates for this number: an `IntNode` if it fits.
    public static JsonNode of(long number) {
        return number == (int) number ? IntNode.valueOf((int) number) : LongNode.valueOf(number);
    }

    private static boolean isWhole(JsonNode value) {
        return value.isFloatingPointNumber()
                && value.doubleValue() == Math.rint(value.doubleValue())
                && Math.abs(value.doubleValue()) <= MAX_EXACT;
    }
}
