package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.codec.JsonEquality;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A toleration of a pod.
///
/// @param key empty for all taints, if the operator is `Exists`
/// @param operator empty for `Equal`
/// @param effect empty for all effects
/// @param seconds null for ever
public record Toleration(
        String key, String operator, String value, String effect, @Nullable Long seconds) {
    private static final String FIELD = "tolerations";
    private static final String EXISTS = "Exists";

    /// Each is compared with all others. Longer lists keep covered ones, which have no effect.
    private static final int MAX_COMPARED = 256;

    static Toleration of(JsonNode json) {
        JsonNode seconds = json.path("tolerationSeconds");
        return new Toleration(
                json.path("key").asText(""),
                json.path("operator").asText(""),
                json.path("value").asText(""),
                json.path("effect").asText(""),
                seconds.isNumber() ? seconds.asLong() : null);
    }

    /// Adds tolerations to the `spec` of a pod, and leaves out those that another one covers.
    public static void merge(ObjectNode spec, List<JsonNode> added) {
        List<JsonNode> all = new ArrayList<>();
        spec.path(FIELD).forEach(all::add);
        all.addAll(added);
        if (all.size() > MAX_COMPARED) {
            Set<String> seen = new HashSet<>();
            all.removeIf(each -> !seen.add(JsonEquality.key(each)));
            spec.putArray(FIELD).addAll(all);
            return;
        }
        List<JsonNode> kept = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Toleration toleration = of(all.get(i));
            boolean covered = kept.stream().anyMatch(each -> of(each).covers(toleration));
            for (JsonNode later : all.subList(i + 1, all.size())) {
                // Of two equal ones, the first is kept.
                covered |= !of(later).equals(toleration) && of(later).covers(toleration);
            }
            if (!covered) {
                kept.add(all.get(i));
            }
        }
        if (!kept.isEmpty()) {
            spec.putArray(FIELD).addAll(kept);
        }
    }

    /// Whether each toleration of the `spec` of a pod is covered by an allowed one.
    public static boolean areAllowed(JsonNode spec, List<JsonNode> allowed) {
        return spec.path(FIELD)
                .valueStream()
                .map(Toleration::of)
                .allMatch(each -> allowed.stream().anyMatch(one -> of(one).covers(each)));
    }

    /// Whether this one tolerates all that the other one does.
    private boolean covers(Toleration other) {
        if (equals(other)) {
            return true;
        }
        boolean sameTaints = key.equals(other.key) || (key.isEmpty() && operator.equals(EXISTS));
        boolean sameEffects = effect.isEmpty() || effect.equals(other.effect);
        boolean asLong =
                !effect.equals("NoExecute")
                        || seconds == null
                        || (other.seconds != null && other.seconds <= seconds);
        return sameTaints
                && sameEffects
                && asLong
                && switch (operator) {
                    case EXISTS -> true;
                    case "", "Equal" -> other.operator.equals("Equal") && other.value.equals(value);
                    default -> false;
                };
    }
}
