package io.leme.gateway.kind.rules;

import io.leme.gateway.admission.PolicyExpressionCheck;
import io.leme.gateway.admission.ValidationAction;
import io.leme.gateway.cel.RequestExpressions;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.view.ApiEnum;
import java.util.List;

/// Admission policies and their bindings. [PolicyExpressionCheck] compiles the expressions of those
/// that are valid otherwise.
public final class AdmissionPolicyRules implements KindRules {
    private static final List<String> MUTABLE = List.of("*", "CONNECT", "CREATE", "UPDATE");

    private final boolean mutates;

    /// @param mutates whether the policies change objects
    public AdmissionPolicyRules(boolean mutates) {
        this.mutates = mutates;
    }

    @Override
    public void validate(ValidatedField object) {
        ValidatedField spec = object.at("spec");
        if (mutates) {
            operations(spec.at("matchConstraints"));
            operations(spec.at("matchResources"));
            spec.at("mutations").elements().forEach(AdmissionPolicyRules::mutation);
        }
        spec.at("validations").elements().forEach(each -> message(each.at("message")));
        String name = ObjectMeta.of(object.tree()).name();
        for (ValidatedField annotation : spec.at("auditAnnotations").elements()) {
            String key = name + "/" + annotation.at("key").text();
            NameRules.qualifiedName(key)
                    .forEach(problem -> annotation.at("key").invalid(key, problem));
        }
        List<String> actions = spec.at("validationActions").texts();
        if (actions.containsAll(ApiEnum.texts(ValidationAction.DENY, ValidationAction.WARN))) {
            spec.at("validationActions")
                    .invalid(
                            "must not contain both Deny and Warn (repeating the same validation "
                                    + "failure information in the API response and headers serves "
                                    + "no purpose)");
        }
        if (!object.errors().isEmpty()) {
            // Admission won't see this object, and its writer wants all errors at once.
            // The expressions are only compiled, which reads no time.
            var expressions = new PolicyExpressionCheck(new RequestExpressions(() -> 0));
            object.errors().addAll(expressions.errors(object.tree()));
        }
    }

    /// Only what is written can be changed.
    private static void operations(ValidatedField matched) {
        ValidatedField rules = matched.at("resourceRules");
        for (ValidatedField rule : rules.elements()) {
            for (ValidatedField operation : rule.at("operations").elements()) {
                if (!MUTABLE.contains(operation.text())) {
                    rules.at("operations").with(operation.value()).notSupported(MUTABLE);
                }
            }
        }
    }

    /// A mutation has no field of the other patch type.
    private static void mutation(ValidatedField mutation) {
        String type = mutation.at("patchType").text();
        String other =
                switch (type) {
                    case "JSONPatch" -> "applyConfiguration";
                    case "ApplyConfiguration" -> "jsonPatch";
                    default -> "";
                };
        if (!other.isEmpty() && mutation.at(other).isPresent()) {
            mutation.at(other)
                    .invalid("{" + other + "}", "must not be specified when patchType is " + type);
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
