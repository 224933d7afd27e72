package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.status.FieldError;
import java.math.BigDecimal;
import java.util.List;

/// Validates numbers against an OpenAPI schema: their range by format, bounds and multiples.
final class NumberValidation {
    private static final BigDecimal MAX_FLOAT = new BigDecimal(Float.MAX_VALUE);

    private NumberValidation() {}

    /// Whether a value is a whole number, however it is written.
    static boolean isWhole(JsonNode value) {
        return value.isIntegralNumber()
                || (value.isNumber() && value.decimalValue().stripTrailingZeros().scale() <= 0);
    }

    static void check(String path, JsonNode value, JsonNode schema, List<FieldError> errors) {
        BigDecimal number = value.decimalValue();
        String format = schema.path("format").asText("");
        if (!fits(number, schema.path("type").asText(""), format)) {
            String type = schema.path("type").asText("");
            errors.add(
                    FieldError.invalid(
                            "<nil>",
                            "",
                            "Checked value must be of type %s %s in %s"
                                    .formatted(
                                            type,
                                            format.isEmpty()
                                                    ? "(default format)"
                                                    : "with format " + format,
                                            path)));
        }
        JsonNode part = schema.path("multipleOf");
        boolean usable = part.isNumber() && part.decimalValue().signum() > 0;
        if (usable && number.remainder(part.decimalValue()).signum() != 0) {
            errors.add(invalid(path, value, "a multiple of " + text(part)));
        }
        JsonNode most = schema.path("maximum");
        boolean belowMost = schema.path("exclusiveMaximum").asBoolean(false);
        int toMost = most.isNumber() ? number.compareTo(most.decimalValue()) : -1;
        if (toMost > 0 || (toMost == 0 && belowMost)) {
            String bound = belowMost ? "less than " : "less than or equal to ";
            errors.add(invalid(path, value, bound + text(most)));
        }
        JsonNode least = schema.path("minimum");
        boolean aboveLeast = schema.path("exclusiveMinimum").asBoolean(false);
        int toLeast = least.isNumber() ? number.compareTo(least.decimalValue()) : 1;
        if (toLeast < 0 || (toLeast == 0 && aboveLeast)) {
            String bound = aboveLeast ? "greater than " : "greater than or equal to ";
            errors.add(invalid(path, value, bound + text(least)));
        }
    }

    /// Whether the format can express the number.
    private static boolean fits(BigDecimal number, String type, String format) {
        if (!type.equals("integer")) {
            boolean small = format.equals("float") || format.equals("float32");
            return !small || number.abs().compareTo(MAX_FLOAT) <= 0;
        }
        return switch (format) {
            case "int32" -> isBetween(number, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case "uint32" -> isBetween(number, 0, 0xFFFF_FFFFL);
            case "uint64" -> number.signum() >= 0;
            default -> isBetween(number, Long.MIN_VALUE, Long.MAX_VALUE);
        };
    }

    private static boolean isBetween(BigDecimal number, long least, long most) {
        return number.compareTo(BigDecimal.valueOf(least)) >= 0
                && number.compareTo(BigDecimal.valueOf(most)) <= 0;
    }

    private static FieldError invalid(String path, JsonNode value, String rule) {
        return FieldError.invalid(path, value, path + " in body should be " + rule);
    }

    /// A bound without zeros after the point, as Go writes it.
    private static String text(JsonNode bound) {
        return isWhole(bound) ? bound.decimalValue().toBigInteger().toString() : bound.asText();
    }
}
