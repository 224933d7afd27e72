package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.common.syntax.GoDuration;
import io.leme.machinery.codec.SchemaPruning.MistypedException;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.syntax.GoBase64;
import io.leme.machinery.codec.syntax.GoTime;
import io.leme.machinery.codec.syntax.JsonSyntax;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.status.GoText;
import java.text.ParseException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.function.Supplier;

/// Checks the JSON values of scalar fields and converts them to their canonical form.
final class ScalarRules {
    private static final Instant ZERO_TIME =
            LocalDate.of(1, 1, 1).atStartOfDay().toInstant(ZoneOffset.UTC);

    private ScalarRules() {}

    /// @param place `Struct.path` of the value, for the error text
    static JsonNode checked(JsonNode value, FieldType.Scalar type, Supplier<String> place) {
        return switch (type) {
            case STRING -> require(value.isTextual(), value, type, place);
            case BOOLEAN -> require(value.isBoolean(), value, type, place);
            case INT32 -> require(isInt32(value), value, type, place);
            case INT64 ->
                    require(
                            value.isIntegralNumber() && value.canConvertToLong(),
                            value,
                            type,
                            place);
            case NUMBER -> require(value.isNumber(), value, type, place);
            case INT_OR_STRING ->
                    value.isTextual() ? value : checked(value, FieldType.Scalar.INT32, place);
            case BYTES ->
                    value.isArray()
                            ? bytes(value, place)
                            : base64(require(value.isTextual(), value, type, place));
            case DURATION -> duration(checked(value, FieldType.Scalar.STRING, place).textValue());
            case QUANTITY -> quantity(value);
            case TIME, MICRO_TIME ->
                    time(checked(value, FieldType.Scalar.STRING, place).textValue(), type);
        };
    }

    /// The name of a type in Go.
    static String goType(FieldType type) {
        return switch (type) {
            case FieldType.Scalar scalar ->
                    switch (scalar) {
                        case STRING -> "string";
                        case INT32 -> "int32";
                        case INT64 -> "int64";
                        case NUMBER -> "float64";
                        case BOOLEAN -> "bool";
                        case BYTES -> "[]uint8";
                        case TIME -> "v1.Time";
                        case MICRO_TIME -> "v1.MicroTime";
                        case DURATION -> "v1.Duration";
                        case QUANTITY -> "resource.Quantity";
                        case INT_OR_STRING -> "intstr.IntOrString";
                    };
            case FieldType.Anything anything -> "runtime.RawExtension";
            case FieldType.ListOf(FieldType element) -> "[]" + goType(element);
            case FieldType.MapOf(FieldType element) -> "map[string]" + goType(element);
            case FieldType.Structure(ObjectSchema schema) ->
                    "v1." + schema.name().substring(schema.name().lastIndexOf('.') + 1);
        };
    }

    static MistypedException mistyped(JsonNode value, String goType, String place) {
        // Go shows a wrong number only where it expects an integer.
        String shown = value.isNumber() && goType.matches("u?int\\d+") ? " " + value.asText() : "";
        return new MistypedException(
                "json: cannot unmarshal %s into Go struct field %s of type %s"
                        .formatted(JsonSyntax.typeName(value) + shown, place, goType));
    }

    private static JsonNode require(
            boolean holds, JsonNode value, FieldType type, Supplier<String> place) {
        if (!holds) {
            throw mistyped(value, goType(type), place.get());
        }
        return value;
    }

    private static boolean isInt32(JsonNode value) {
        return value.isIntegralNumber() && value.canConvertToInt();
    }

    private static JsonNode base64(JsonNode value) {
        try {
            return TextNode.valueOf(GoBase64.canonical(value.textValue()));
        } catch (ParseException notBase64) {
            throw new MistypedException(String.valueOf(notBase64.getMessage()));
        }
    }

    /// Go also reads bytes from a list of numbers.
    private static JsonNode bytes(JsonNode list, Supplier<String> place) {
        var bytes = new byte[list.size()];
        for (int i = 0; i < bytes.length; i++) {
            JsonNode each = list.get(i);
            if (!each.isNull() && (!isInt32(each) || each.intValue() >>> Byte.SIZE != 0)) {
                throw mistyped(each, "uint8", place.get());
            }
            bytes[i] = (byte) each.intValue();
        }
        return TextNode.valueOf(Base64.getEncoder().encodeToString(bytes));
    }

    private static JsonNode duration(String text) {
        return GoDuration.parse(text)
                .map(length -> TextNode.valueOf(GoDuration.format(length.toNanos())))
                .orElseThrow(() ->
                        new MistypedException("time: invalid duration " + GoText.quoted(text)));
    }

    private static JsonNode quantity(JsonNode value) {
        // Java prints large and small fractions with an exponent, which would select that format.
        String text =
                value.isDouble() ? value.decimalValue().toPlainString() : value.asText().strip();
        return Quantity.canonical(text)
                .filter(_ -> value.isNumber() || value.isTextual())
                .map(TextNode::valueOf)
                .orElseThrow(() -> new MistypedException(Quantity.problem(text)));
    }

    /// Times are stored in UTC, with whole seconds or with six fractional digits. Go's zero time
    /// stands for none.
    private static JsonNode time(String text, FieldType.Scalar type) {
        boolean micro = type == FieldType.Scalar.MICRO_TIME;
        Instant time;
        try {
            time = GoTime.parse(text, micro);
        } catch (ParseException notATime) {
            throw new MistypedException(String.valueOf(notATime.getMessage()));
        }
        if (time.equals(ZERO_TIME)) {
            return NullNode.instance;
        }
        return TextNode.valueOf(
                micro ? KubernetesTime.microseconds(time) : KubernetesTime.seconds(time));
    }
}
