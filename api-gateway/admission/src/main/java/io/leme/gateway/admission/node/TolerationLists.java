package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.placement.Toleration;
import io.leme.machinery.view.TaintEffect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Merges and compares lists of tolerations, for the plugins that add or restrict them.
public final class TolerationLists {
    private static final String FIELD = "tolerations";

    /// Each is compared with all others. Longer lists keep covered ones, which have no effect.
    private static final int MAX_COMPARED = 256;

    private TolerationLists() {}

    /// A new toleration of the taints with this key and effect, whatever their value.
    public static ObjectNode entry(String key, TaintEffect effect) {
        ObjectNode toleration = JsonNodeFactory.instance.objectNode();
        return toleration.put("key", key).put("operator", "Exists").put("effect", effect.text());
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
            Toleration toleration = Toleration.of(all.get(i));
            boolean covered =
                    kept.stream().anyMatch(each -> Toleration.of(each).covers(toleration));
            for (JsonNode entry : all.subList(i + 1, all.size())) {
                Toleration later = Toleration.of(entry);
                // Of two equal ones, the first is kept.
                covered |= !later.equals(toleration) && later.covers(toleration);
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
                .allMatch(
                        each -> allowed.stream().anyMatch(one -> Toleration.of(one).covers(each)));
    }
}
