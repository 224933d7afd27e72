package io.leme.gateway.kind.core;

import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import java.util.Map;

/// Validates events. Those with `eventTime`, which newer clients write, say who reports what.
final class EventValidation {
    private static final String DEFAULT_NAMESPACE = "default";

    /// Required fields, with their greatest length.
    private static final Map<String, Integer> REQUIRED =
            Map.of("reportingInstance", 128, "action", 128, "reason", 128);

    private static final int MAX_MESSAGE = 1024;

    private EventValidation() {}

    /// @param reporterField name of `reportingComponent` in the version of the request
    static void check(ValidatedField event, String namespace, String reporterField) {
        ValidatedField involved = event.at("involvedObject").at("namespace");
        if (!event.at("eventTime").isPresent()) {
            String expected = involved.isNonEmpty() ? namespace : DEFAULT_NAMESPACE;
            boolean fits =
                    involved.isNonEmpty()
                            ? involved.text().equals(expected)
                            : namespace.equals(expected);
            if (!fits) {
                involved.invalid(involved.text(), "does not match event.namespace");
            }
            return;
        }
        boolean mayBeOfCluster =
                namespace.equals(DEFAULT_NAMESPACE) || namespace.equals("kube-system");
        if (!involved.isNonEmpty() && !mayBeOfCluster) {
            involved.invalid(involved.text(), "does not match event.namespace");
        }
        ValidatedField reporter =
                event.at(reporterField).with(event.at("reportingComponent").value());
        reporter.requireNonEmpty();
        reporter.validate(NameRules::qualifiedName);
        REQUIRED.forEach((name, most) -> {
            event.at(name).requireNonEmpty();
            atMost(event.at(name), most);
        });
        atMost(event.at("message"), MAX_MESSAGE);
    }

    private static void atMost(ValidatedField text, int most) {
        if (text.text().length() > most) {
            text.invalid("", "can have at most " + most + " characters");
        }
    }
}
