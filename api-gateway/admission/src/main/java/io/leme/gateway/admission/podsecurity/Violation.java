package io.leme.gateway.admission.podsecurity;

import java.util.List;
import java.util.stream.Collectors;

/// Why a check forbids a pod.
///
/// @param reason without names and values, so that it is the same for similar pods
/// @param detail the containers or fields at fault
record Violation(String reason, String detail) {
    static String reasons(List<Violation> violations) {
        return violations.stream().map(Violation::reason).collect(Collectors.joining(", "));
    }

    static String details(List<Violation> violations) {
        return violations.stream()
                .map(each -> each.reason() + " (" + each.detail() + ")")
                .collect(Collectors.joining(", "));
    }
}
