package io.leme.gateway.kind.rules;

import io.leme.gateway.admission.PolicyExpressionCheck;
import io.leme.gateway.cel.RequestExpressions;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.NameRules;

/// Admission policies and their bindings. [PolicyExpressionCheck] compiles the expressions of those
/// that are valid otherwise.
public final class AdmissionPolicyRules implements KindRules {

    @Override
    public void validate(ValidatedField object) {
        ValidatedField spec = object.at("spec");

        spec.at("validations").elements().forEach(each -> message(each.at("message")));
        String name = ObjectMeta.of(object.tree()).name();
        for (ValidatedField annotation : spec.at("auditAnnotations").elements()) {
            String key = name + "/" + annotation.at("key").text();
            NameRules.qualifiedName(key)
                    .forEach(problem -> annotation.at("key").invalid(key, problem));
        }

        if (!object.errors().isEmpty()) {
            // Admission won't see this object, and its writer wants all errors at once.
            // The expressions are only compiled, which reads no time.
            var expressions = new PolicyExpressionCheck(new RequestExpressions(() -> 0));
            object.errors().addAll(expressions.errors(object.tree()));
        }
    }

    private static void message(ValidatedField message) {
        if (message.isNonEmpty() && message.text().isBlank()) {
            message.invalid("must be non-empty if specified");
        } else if (message.text().strip().lines().count() > 1) {
            message.invalid("must not contain line breaks");
        }
    }
}
