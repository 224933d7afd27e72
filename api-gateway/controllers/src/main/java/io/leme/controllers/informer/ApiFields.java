package io.leme.controllers.informer;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.selector.LabelSelector;
import java.time.Instant;
import java.util.Optional;

/// Reads the types of fields that many kinds have.
public final class ApiFields {
    private ApiFields() {}

    /// Empty if the field is absent or not a time.
    public static Optional<Instant> time(JsonNode field) {
        return KubernetesTime.parse(field.asText(""));
    }

    /// Empty if the selector is absent, which selects nothing. An empty one selects everything.
    public static Optional<LabelSelector> selector(JsonNode field) {
        return field.isObject() ? Optional.of(LabelSelector.ofObject(field)) : Optional.empty();
    }
}
