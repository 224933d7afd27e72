package io.leme.gateway.kind.validation.pod;

import io.leme.gateway.kind.validation.IntOrPercentValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.List;
import java.util.regex.Pattern;

/// Validates probes and lifecycle hooks: each has exactly one handler.
final class HandlerValidation {
    private static final List<String> OF_PROBES = List.of("exec", "httpGet", "tcpSocket", "grpc");
    private static final List<String> OF_LIFECYCLES =
            List.of("exec", "httpGet", "tcpSocket", "sleep");
    private static final Pattern HEADER = Pattern.compile("[-A-Za-z0-9]+");
    private static final String WRONG_HEADER =
            "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. "
                    + "'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')";

    private HandlerValidation() {}

    /// @param graceSeconds termination grace period of the pod
    static void check(ValidatedField container, long graceSeconds) {
        for (String when : List.of("postStart", "preStop")) {
            ValidatedField action = container.at("lifecycle").at(when);
            if (action.isPresent()) {
                actions(action, OF_LIFECYCLES, graceSeconds);
            }
        }
        probe(container.at("livenessProbe"), graceSeconds);
        probe(container.at("readinessProbe"), graceSeconds);
        probe(container.at("startupProbe"), graceSeconds);
    }

    private static void probe(ValidatedField probe, long graceSeconds) {
        if (!probe.isPresent()) {
            return;
        }
        actions(probe, OF_PROBES, graceSeconds);
        ValidatedField grace = probe.at("terminationGracePeriodSeconds");
        if (grace.isPresent() && grace.number() <= 0) {
            grace.invalid("must be greater than 0");
        }
        if (probe.name().equals("readinessProbe")) {
            if (grace.isPresent()) {
                grace.invalid("must not be set for readinessProbes");
            }
        } else if (probe.at("successThreshold").number() != 1) {
            probe.at("successThreshold").invalid("must be 1");
        }
    }

    private static void actions(ValidatedField handler, List<String> kinds, long graceSeconds) {
        boolean acts = false;
        for (String kind : kinds) {
            ValidatedField action = handler.at(kind);
            if (action.isPresent() && acts) {
                action.forbidden("may not specify more than 1 handler type");
            } else if (action.isPresent()) {
                acts = true;
                action(action, kind, graceSeconds);
            }
        }
        if (!acts) {
            handler.required("must specify a handler type");
        }
    }

    private static void action(ValidatedField action, String kind, long graceSeconds) {
        switch (kind) {
            case "exec" -> action.at("command").requireNonEmpty();
            case "httpGet" -> {
                IntOrPercentValidation.port(action.at("port"));
                for (ValidatedField header : action.at("httpHeaders").elements()) {
                    String name = header.at("name").text();
                    if (!HEADER.matcher(name).matches()) {
                        action.at("httpHeaders").invalid(name, WRONG_HEADER);
                    }
                }
            }
            case "sleep" -> {
                long seconds = action.at("seconds").number();
                if (seconds < 0 || seconds > graceSeconds) {
                    action.invalid(
                            seconds,
                            "must be non-negative and less than terminationGracePeriodSeconds (%s)"
                                    .formatted(graceSeconds));
                }
            }
            default -> IntOrPercentValidation.port(action.at("port"));
        }
    }
}
