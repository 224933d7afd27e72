package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;

/// An entry of `x-kubernetes-validations`.
///
/// @param rule an expression that must be true
/// @param message error message; empty for the default message
/// @param messageExpression an expression that returns the error message; empty for none
/// @param reason type of the error; empty for `FieldValueInvalid`
/// @param fieldPath path of the field that the error names, relative to the value; empty for the
///   value itself
/// @param optionalOldSelf whether the rule also applies on create, with an absent `oldSelf`
record ValidationRule(
        String rule,
        String message,
        String messageExpression,
        String reason,
        String fieldPath,
        boolean optionalOldSelf) {
    static final String OPTIONAL_OLD_SELF = "optionalOldSelf";
    static final List<String> REASONS =
            List.of(
                    "FieldValueDuplicate",
                    "FieldValueForbidden",
                    "FieldValueInvalid",
                    "FieldValueRequired");

    static ValidationRule of(JsonNode entry) {
        return new ValidationRule(
                entry.path("rule").asText("").strip(),
                entry.path("message").asText("").strip(),
                entry.path("messageExpression").asText("").strip(),
                entry.path("reason").asText(""),
                entry.path("fieldPath").asText("").strip(),
                entry.path(OPTIONAL_OLD_SELF).asBoolean(false));
    }

    /// The message if `messageExpression` is not set or fails.
    String defaultMessage() {
        return message.isEmpty() ? "failed rule: " + rule : message;
    }

    /// The rule as errors of its evaluation show it.
    String shown() {
        return message.isEmpty() ? rule : message;
    }

    /// The error for a violated rule.
    ///
    /// @param value shown unless it is an object or a list
    FieldError violation(String field, JsonNode value, String detail) {
        Object shown = value.isTextual() ? value.asText() : value;
        return switch (reason) {
            case "FieldValueForbidden" -> FieldError.forbidden(field, detail);
            case "FieldValueRequired" -> FieldError.required(field, detail);
            case "FieldValueDuplicate" ->
                    value.isContainerNode()
                            ? new FieldError(FieldError.Type.DUPLICATE, field, "")
                            : FieldError.duplicate(field, shown);
            default ->
                    value.isContainerNode()
                            ? new FieldError(FieldError.Type.INVALID, field, ": " + detail)
                            : FieldError.invalid(field, shown, detail);
        };
    }
}
