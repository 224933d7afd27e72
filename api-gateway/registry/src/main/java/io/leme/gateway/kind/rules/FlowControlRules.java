package io.leme.gateway.kind.rules;

import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;

/// Flow schemas and priority levels: the fixed specs of `exempt` and `catch-all`, and the hand size
/// of queues.
public final class FlowControlRules implements KindRules {
    private static final String EXEMPT = "exempt";

    @Override
    public void validate(ValidatedField object) {
        ValidatedField spec = object.at("spec");
        boolean exempt = ObjectMeta.of(object.tree()).name().equals(EXEMPT);
        if (StandardFlows.deviatesFromMandatory(object.tree())) {
            spec.invalid(
                    exempt && spec.at("type").isPresent()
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
