package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.registry.LabelSelectorText;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldErrors;
import java.util.function.Consumer;

/// Validates label selectors, and maps of labels other than `metadata.labels`.
public final class LabelSelectorValidation {
    private LabelSelectorValidation() {}

    /// `matchLabels` and `matchExpressions`.
    public static void check(ValidatedField selector) {
        labels(selector.at("matchLabels"));
        for (ValidatedField requirement : selector.at("matchExpressions").elements()) {
            requirement(requirement, LabelSelectorValidation::unknownOperator);
            requirement
                    .at("values")
                    .elements()
                    .forEach(value -> value.validate(NameRules::labelValue));
        }
    }

    /// Whether [#check] finds no error.
    public static boolean isValid(ValidatedField selector) {
        return FieldErrors.collect(
                        errors -> check(new ValidatedField("", selector.value(), errors)))
                .isEmpty();
    }

    /// Validates a requirement: its key, its operator, and whether it has the values that the
    /// operator needs.
    ///
    /// @param otherwise validates requirements whose operator is not one of `In`, `NotIn`, `Exists`
    ///   and `DoesNotExist`
    public static void requirement(ValidatedField requirement, Consumer<ValidatedField> otherwise) {
        ValidatedField values = requirement.at("values");
        switch (requirement.at("operator").text()) {
            case "In", "NotIn" -> {
                if (!values.isNonEmpty()) {
                    values.required("must be specified when `operator` is 'In' or 'NotIn'");
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (values.isNonEmpty()) {
                    values.forbidden(
                            "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
                }
            }
            default -> otherwise.accept(requirement);
        }
        requirement.at("key").validate(NameRules::qualifiedName);
    }

    /// Adds the error for an unknown operator.
    public static void unknownOperator(ValidatedField requirement) {
        ValidatedField operator = requirement.at("operator");
        operator.invalid(operator.text(), "not a valid selector operator");
    }

    /// Validates keys and values of labels; errors name the map as a whole.
    public static void labels(ValidatedField labels) {
        for (ValidatedField label : labels.entries()) {
            String name = label.name();
            NameRules.qualifiedName(name).forEach(problem -> labels.invalid(name, problem));
            NameRules.labelValue(label.text())
                    .forEach(problem -> labels.invalid(label.text(), problem));
        }
    }

    /// Whether a selector matches labels. An absent selector matches nothing. An invalid one
    /// matches everything, because its errors are reported elsewhere.
    public static boolean matches(JsonNode selector, JsonNode labels) {
        if (!selector.isObject()) {
            return false;
        }
        try {
            return LabelSelector.parse(LabelSelectorText.of(selector))
                    .matches(key -> labels.has(key) ? labels.path(key).asText("") : null);
        } catch (ApiException wrong) {
            return true;
        }
    }
}
