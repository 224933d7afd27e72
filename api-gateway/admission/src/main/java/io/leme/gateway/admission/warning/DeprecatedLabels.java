package io.leme.gateway.admission.warning;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The labels of nodes that have new names.
final class DeprecatedLabels {
    private static final Map<String, String> REASONS =
            Map.of(
                    "beta.kubernetes.io/arch", since("v1.14", "kubernetes.io/arch"),
                    "beta.kubernetes.io/os", since("v1.14", "kubernetes.io/os"),
                    "beta.kubernetes.io/instance-type",
                            since("v1.17", "node.kubernetes.io/instance-type"),
                    "failure-domain.beta.kubernetes.io/region",
                            since("v1.17", "topology.kubernetes.io/region"),
                    "failure-domain.beta.kubernetes.io/zone",
                            since("v1.17", "topology.kubernetes.io/zone"));

    private DeprecatedLabels() {}

    private static String since(String version, String successor) {
        return "deprecated since " + version + "; use \"" + successor + "\" instead";
    }

    static Optional<String> reason(String label) {
        return Optional.ofNullable(REASONS.get(label));
    }

    /// Warns of the keys in the terms of a node selector.
    ///
    /// @param path of the terms
    static void inTerms(String path, JsonNode terms, Consumer<String> warnings) {
        for (int i = 0; i < terms.size(); i++) {
            inTerm(path + "[" + i + "]", terms.get(i), warnings);
        }
    }

    static void inTerm(String path, JsonNode term, Consumer<String> warnings) {
        JsonNode expressions = term.path("matchExpressions");
        for (int i = 0; i < expressions.size(); i++) {
            String key = expressions.get(i).path("key").asText("");
            String place = path + ".matchExpressions[" + i + "].key: ";
            reason(key).ifPresent(why -> warnings.accept(place + key + " is " + why));
        }
    }
}
