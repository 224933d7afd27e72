package io.leme.gateway.admission.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.view.ContainerView;
import java.util.HashMap;
import java.util.Map;

/// A change of an existing pod. Pods that violate a standard that is newer than they are can still
/// be labelled and deleted.
record PodUpdate(ObjectNode before, ObjectNode after) {
    /// Whether it changes anything that needs a new decision: an image, or the set of containers.
    boolean isRelevant() {
        return ContainerView.LISTS.stream().anyMatch(this::changes);
    }

    private boolean changes(String list) {
        JsonNode old = before.path("spec").path(list);
        JsonNode now = after.path("spec").path(list);
        Map<String, JsonNode> known = new HashMap<>();
        old.forEach(container -> known.put(container.path("name").asText(""), container));
        return old.size() != now.size()
                || now.valueStream().anyMatch(container -> changes(known, container));
    }

    private static boolean changes(Map<String, JsonNode> known, JsonNode container) {
        JsonNode old = known.get(container.path("name").asText(""));
        return old == null || !old.path("image").equals(container.path("image"));
    }
}
