package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.leme.gateway.admission.AdmissionAudit;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// Collects the audit annotations of the validating policies of one request.
final class PolicyAudit {
    private static final int MAX_FAILURES = 50;
    private static final int MAX_VALUE_BYTES = 10 * 1024;

    private final AdmissionAudit audit = AdmissionAudit.current();
    private final ArrayNode failures = JsonNodeFactory.instance.arrayNode();
    private final Map<Key, Set<String>> values = new HashMap<>();

    private record Key(String policy, String name) {}

    /// Notes a violation of a binding with the action `Audit`.
    void addFailure(PolicyBinding binding, PolicyFailure violation) {
        if (audit.isEnabled() && failures.size() < MAX_FAILURES) {
            ArrayNode actions =
                    failures.addObject()
                            .put("message", violation.message())
                            .put("policy", violation.policy())
                            .put("binding", binding.name())
                            .put("expressionIndex", violation.expressionIndex())
                            .putArray("validationActions");
            binding.actions().forEach(each -> actions.add(each.text()));
        }
    }

    /// Notes the value of an annotation for one binding and parameter.
    void addValue(String policy, String key, String value) {
        if (audit.isEnabled() && !value.isEmpty()) {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            values.computeIfAbsent(new Key(policy, key), _ -> new LinkedHashSet<>())
                    .add(
                            new String(
                                    bytes,
                                    0,
                                    Math.min(bytes.length, MAX_VALUE_BYTES),
                                    StandardCharsets.UTF_8));
        }
    }

    void publish() {
        values.forEach((key, all) -> audit.add(key.policy(), key.name(), String.join(", ", all)));
        if (!failures.isEmpty()) {
            audit.add("validation.policy.admission.k8s.io", "validation_failure", failures);
        }
    }
}
