package io.leme.gateway.kind.validation;

import io.leme.machinery.meta.format.NameRules;
import java.util.List;
import java.util.regex.Pattern;

/// Validates the type `Condition`, which the newer kinds share.
final class ConditionValidation {
    private static final String REASON_FORM = "[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?";
    private static final Pattern REASON = Pattern.compile(REASON_FORM);
    private static final String REASON_RULE =
            "a condition reason must start with alphabetic character, optionally followed by a"
                    + " string of alphanumeric characters or '_,:', and must end with an"
                    + " alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or"
                    + " 'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for"
                    + " validation is '"
                    + REASON_FORM
                    + "')";
    private static final int MAX_REASON_BYTES = 1024;
    private static final int MAX_MESSAGE_BYTES = 32 * 1024;

    private ConditionValidation() {}

    static void check(ValidatedField condition) {
        ValidatedField type = condition.at("type");
        if (!type.isNonEmpty()) {
            type.required("is required");
        }
        type.validateIfNonEmpty(NameRules::qualifiedName);
        ValidatedField status = condition.at("status");
        status.requireNonEmpty();
        if (status.isNonEmpty()) {
            status.oneOf(List.of("False", "True", "Unknown"));
        }
        if (condition.at("observedGeneration").number() < 0) {
            condition.at("observedGeneration").invalid("must be greater than or equal to zero");
        }
        condition.at("lastTransitionTime").requireNonEmpty();
        ValidatedField reason = condition.at("reason");
        reason.requireNonEmpty();
        if (reason.isNonEmpty() && !REASON.matcher(reason.text()).matches()) {
            reason.invalid(REASON_RULE);
        }
        reason.requireAtMostBytes(MAX_REASON_BYTES);
        condition.at("message").requireAtMostBytes(MAX_MESSAGE_BYTES);
    }
}
