package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.AdmissionExpressions;
import io.leme.gateway.admission.AdmissionExpressions.Expression;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import java.util.List;

/// The validations and the audit annotations of a policy.
record ValidatingRules(List<PolicyValidation> validations, List<AuditAnnotation> annotations) {
    /// @param text the expression as written
    record AuditAnnotation(String key, String text, Expression value) {}

    static ValidatingRules of(JsonNode spec, AdmissionExpressions language) {
        return new ValidatingRules(
                spec.path("validations")
                        .valueStream()
                        .map(each -> PolicyValidation.of(each, language))
                        .toList(),
                spec.path("auditAnnotations")
                        .valueStream()
                        .map(each -> annotation(each, language))
                        .toList());
    }

    private static AuditAnnotation annotation(JsonNode annotation, AdmissionExpressions language) {
        String text = annotation.path("valueExpression").asText("");
        return new AuditAnnotation(
                annotation.path("key").asText(""),
                text,
                language.compileStored(text, ResultType.TEXT_OR_NULL));
    }
}
