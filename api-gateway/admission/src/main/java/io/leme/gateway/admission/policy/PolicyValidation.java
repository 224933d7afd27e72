package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.AdmissionExpressions;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.Expression;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.machinery.meta.status.StatusReason;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/// One validation of a policy: an expression that has to be true.
///
/// @param text the expression as written
/// @param message for users; may be empty
/// @param messageExpression its result is the message, if it has one
/// @param reason of the `Status` that refuses the request
record PolicyValidation(
        String text,
        Expression condition,
        String message,
        Optional<Expression> messageExpression,
        StatusReason reason) {
    private static final int MAX_MESSAGE_BYTES = 5 * 1024;

    static PolicyValidation of(JsonNode validation, AdmissionExpressions language) {
        String text = validation.path("expression").asText("");
        String message = validation.path("messageExpression").asText("");
        String reason = validation.path("reason").asText("");
        return new PolicyValidation(
                text.strip(),
                language.compileStored(text, ResultType.BOOLEAN),
                validation.path("message").asText("").strip(),
                message.isEmpty()
                        ? Optional.empty()
                        : Optional.of(language.compileStored(message, ResultType.TEXT)),
                Arrays.stream(StatusReason.values())
                        .filter(each -> !reason.isEmpty() && each.text().equals(reason))
                        .findFirst()
                        .orElse(StatusReason.INVALID));
    }

    /// The message of the violation; empty if there is none.
    Optional<String> check(PolicyInput input) throws EvaluationException {
        if (Boolean.TRUE.equals(input.evaluate(condition, text))) {
            return Optional.empty();
        }
        return messageExpression
                .flatMap(each -> computedMessage(each, input))
                .or(() -> Optional.of(message.isEmpty() ? "failed expression: " + text : message));
    }

    /// Empty if the expression fails, or its result is not a single line.
    private static Optional<String> computedMessage(Expression expression, PolicyInput input) {
        try {
            return Optional.of(
                            input.evaluate(expression, "") instanceof String text
                                    ? text.strip()
                                    : "")
                    .filter(each -> !each.isEmpty() && each.indexOf('\n') < 0)
                    .filter(each ->
                            each.getBytes(StandardCharsets.UTF_8).length <= MAX_MESSAGE_BYTES);
        } catch (EvaluationException _) {
            return Optional.empty();
        }
    }
}
