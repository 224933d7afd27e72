package io.leme.machinery.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.KubernetesTime;
import java.time.Instant;
import java.util.Optional;

/// An entry of the list `conditions` of a status. The static methods read and write that list.
public record Condition(JsonNode json) {
    /// The condition of a type; one that does not [exist][#exists] if there is none.
    public static Condition find(JsonNode status, String type) {
        return new Condition(JsonFields.find(status.path("conditions"), "type", type));
    }

    public boolean exists() {
        return !json.isMissingNode();
    }

    public boolean is(ConditionStatus status) {
        return status.is(json.path("status"));
    }

    public boolean isTrue() {
        return is(ConditionStatus.TRUE);
    }

    public String reason() {
        return json.path("reason").asText("");
    }

    public String message() {
        return json.path("message").asText("");
    }

    /// When the condition last changed its status.
    public Optional<Instant> since() {
        return KubernetesTime.parse(json.path("lastTransitionTime").asText(""));
    }

    /// A condition without times. An empty reason or message is left out.
    public static ObjectNode of(String type, boolean holds, String reason, String message) {
        ObjectNode condition = JsonNodeFactory.instance.objectNode();
        condition.put("type", type).put("status", ConditionStatus.of(holds).text());
        JsonFields.putUnlessEmpty(condition, "reason", reason);
        return message.isEmpty() ? condition : condition.put("message", message);
    }

    /// Puts a condition in the place of the one of its type, or at the end. Its
    /// `lastTransitionTime` is kept while its status stays the same, and is `now` otherwise.
    public static void set(ObjectNode status, ObjectNode condition, Instant now) {
        ArrayNode all = status.withArrayProperty("conditions");
        condition.put("lastTransitionTime", KubernetesTime.seconds(now));
        for (int i = 0; i < all.size(); i++) {
            JsonNode before = all.get(i);
            if (before.path("type").equals(condition.path("type"))) {
                if (before.path("status").equals(condition.path("status"))
                        && before.hasNonNull("lastTransitionTime")) {
                    condition.set("lastTransitionTime", before.get("lastTransitionTime"));
                }
                all.set(i, condition);
                return;
            }
        }
        all.add(condition);
    }

    public static void remove(ObjectNode status, String type) {
        if (status.path("conditions") instanceof ArrayNode all) {
            all.removeIf(condition -> type.equals(condition.path("type").textValue()));
            if (all.isEmpty()) {
                status.remove("conditions");
            }
        }
    }
}
