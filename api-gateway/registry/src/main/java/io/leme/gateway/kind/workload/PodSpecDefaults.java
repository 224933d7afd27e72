package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.PullPolicy;
import io.leme.machinery.view.ContainerView;
import java.util.List;

/// Sets defaults in the `spec` of a pod or of a pod template.
final class PodSpecDefaults {
    private PodSpecDefaults() {}

    /// Images with the tag `latest`, or without a tag, are always pulled.
    static void defaults(JsonNode spec) {
        for (String list : ContainerView.LISTS) {
            for (JsonNode each : spec.path(list)) {
                if (each instanceof ObjectNode container && !container.has("imagePullPolicy")) {
                    container.put(
                            "imagePullPolicy", pullPolicy(container.path("image").asText("")));
                }
            }
        }
        for (JsonNode volume : spec.path("volumes")) {
            if (volume.path("image") instanceof ObjectNode image && !image.has("pullPolicy")) {
                image.put("pullPolicy", pullPolicy(image.path("reference").asText("")));
            }
        }
    }

    /// Adds the labels of a new pod that `matchLabelKeys` and `mismatchLabelKeys` name to the
    /// selectors beside them, because the scheduler reads only these.
    static void mergeLabelKeys(ObjectNode pod) {
        JsonNode labels = pod.path("metadata").path("labels");
        for (String field : List.of("affinity", "topologySpreadConstraints")) {
            for (JsonNode term : pod.path("spec").path(field).findParents("labelSelector")) {
                if (term.path("labelSelector") instanceof ObjectNode selector) {
                    require(selector, term.path("matchLabelKeys"), "In", labels);
                    require(selector, term.path("mismatchLabelKeys"), "NotIn", labels);
                }
            }
        }
    }

    private static void require(
            ObjectNode selector, JsonNode keys, String operator, JsonNode labels) {
        for (JsonNode key : keys) {
            if (labels.has(key.asText())) {
                selector.withArrayProperty("matchExpressions")
                        .addObject()
                        .put("key", key.asText())
                        .put("operator", operator)
                        .putArray("values")
                        .add(labels.get(key.asText()));
            }
        }
    }

    private static String pullPolicy(String image) {
        String name = image.substring(image.lastIndexOf('/') + 1);
        boolean pinned = name.contains("@");
        int colon = name.indexOf(':');
        boolean latest = colon < 0 || name.substring(colon + 1).equals("latest");
        return (latest && !pinned ? PullPolicy.ALWAYS : PullPolicy.IF_NOT_PRESENT).text();
    }
}
