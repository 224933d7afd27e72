package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.ObjectMeta;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// The `ownerReferences` of an object.
final class OwnerReferences {
    private static final String FIELD = "ownerReferences";

    private OwnerReferences() {}

    /// Removes duplicate references, and returns a warning to the client.
    static void deduplicate(ObjectNode object, RequestContext context) {
        if (!(ObjectMeta.of(object).metadata().path(FIELD) instanceof ArrayNode all)
                || all.size() < 2) {
            return;
        }
        Map<String, JsonNode> distinct = new LinkedHashMap<>();
        Set<String> duplicates = new LinkedHashSet<>();
        for (JsonNode each : all) {
            if (distinct.putIfAbsent(JsonEquality.key(each), each) != null) {
                duplicates.add(each.path("uid").asText(""));
            }
        }
        if (duplicates.isEmpty()) {
            return;
        }
        all.removeAll();
        all.addAll(distinct.values());
        context.warnings()
                .accept(
                        ".metadata.ownerReferences contains duplicate entries; API server dedups"
                                + " owner references in 1.20+, and may reject such requests as"
                                + " early as 1.24; please fix your requests; duplicate UID(s)"
                                + " observed: "
                                + String.join(", ", duplicates));
    }
}
