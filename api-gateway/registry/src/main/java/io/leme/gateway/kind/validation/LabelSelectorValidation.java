package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.registry.LabelSelectorText;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldErrors;

/// Validates label selectors, and maps of labels other than `metadata.labels`.
public final class LabelSelectorValidation {
    private LabelSelectorValidation() {}

    /// Whether the selector has no errors.
    public static boolean isValid(ValidatedField selector) {
        return FieldErrors.collect(errors ->
                        RuleTable.check(
                                "label-selector", ValidatedField.root(selector.value(), errors)))
                .isEmpty();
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
