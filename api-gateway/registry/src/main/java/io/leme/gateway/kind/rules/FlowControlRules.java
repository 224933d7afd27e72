package io.leme.gateway.kind.rules;

import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;

/// Flow schemas and priority levels: what only those named `exempt` may have, the queues that a
/// flow uses, and the fixed specs of `exempt` and `catch-all`.
public final class FlowControlRules implements KindRules {
    private static final String EXEMPT = "exempt";

    @Override
    public void validate(ValidatedField object) {
        ValidatedField spec = object.at("spec");
        boolean exempt = ObjectMeta.of(object.tree()).name().equals(EXEMPT);
        ValidatedField precedence = spec.at("matchingPrecedence");
        if (precedence.number() == 1 && !exempt) {
            precedence.invalid("only the schema named 'exempt' may have matchingPrecedence 1");
        }
        ValidatedField type = spec.at("type");
        if (type.isPresent() && type.text().equals("Exempt") != exempt) {
            type.invalid("must be 'Exempt' if and only if `name` is 'exempt'");
        }
        if (StandardFlows.deviatesFromMandatory(object.tree())) {
            spec.invalid(
                    exempt && type.isPresent()
                            ? "spec of 'exempt' except the 'spec.exempt' field"
                                    + " must equal the fixed value"
                            : "spec of '%s' must equal the fixed value"
                                    .formatted(ObjectMeta.of(object.tree()).name()));
        }
        ValidatedField queuing = spec.at("limited").at("limitResponse").at("queuing");
        long queues = queuing.at("queues").number();
        if (queues > 0 && queuing.at("handSize").number() > queues) {
            queuing.at("handSize").invalid("should not be greater than queues (" + queues + ")");
        }
    }
}
