package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Storage classes: no two of their topologies are the same, in whatever order they are written.
public final class StorageClassRules implements KindRules {
    @Override
    public void validate(ValidatedField storageClass) {
        Set<Map<String, Set<JsonNode>>> seen = new HashSet<>();
        for (ValidatedField term : storageClass.at("allowedTopologies").elements()) {
            ValidatedField expressions = term.at("matchLabelExpressions");
            Map<String, Set<JsonNode>> labels = new HashMap<>();
            for (JsonNode each : expressions.value()) {
                labels.put(
                        each.path("key").asText(""),
                        each.path("values").valueStream().collect(Collectors.toSet()));
            }
            // Kubernetes reports an empty term as a duplicate as well.
            if (labels.isEmpty() || !seen.add(labels)) {
                expressions.duplicateOf("");
            }
        }
    }
}
