package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.status.ApiException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Gives new pods what their runtime class defines: the overhead of the runtime, and the nodes that
/// have it. This is the plugin `RuntimeClass` of kube-apiserver.
public record RuntimeClassAdmission(ObjectLookup objects) implements AdmissionPlugin {
    private static final GroupVersionResource CLASSES =
            new GroupVersionResource("node.k8s.io", "v1", "runtimeclasses");
    private static final String OVERHEAD = "overhead";
    private static final String FIXED = "podFixed";
    private static final String SELECTOR = "nodeSelector";

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isCreation(request)) {
            return;
        }
        ObjectNode spec = PodAdmission.spec(pod);
        classOf(pod)
                .ifPresent(found -> {
                    setOverhead(pod, spec, found.path(OVERHEAD));
                    selectNodes(pod, spec, found.path("scheduling"));
                });
    }

    /// Checks the overhead again, because webhooks may have changed it.
    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isCreation(request)) {
            return;
        }
        JsonNode overhead = pod.path("spec").path(OVERHEAD);
        JsonNode defined =
                classOf(pod)
                        .map(found -> found.path(OVERHEAD))
                        .orElse(JsonNodeFactory.instance.missingNode());
        if (defined.isObject()) {
            requireEqual(pod, overhead, defined.path(FIXED));
        } else if (overhead.isObject()) {
            throw rejected(
                    pod, "Pod Overhead set without corresponding RuntimeClass defined Overhead");
        }
    }

    private Optional<ObjectNode> classOf(ObjectNode pod) {
        String name = pod.at("/spec/runtimeClassName").asText("");
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Optional<ObjectNode> found = objects.find(CLASSES, new NamespacedName("", name));
        if (found.isEmpty()) {
            throw rejected(pod, "RuntimeClass \"" + name + "\" not found");
        }
        return found;
    }

    private static void setOverhead(ObjectNode pod, ObjectNode spec, JsonNode defined) {
        if (!defined.isObject()) {
            return;
        }
        if (!spec.path(OVERHEAD).isEmpty()) {
            requireEqual(pod, spec.path(OVERHEAD), defined.path(FIXED));
        }
        if (!defined.path(FIXED).isEmpty()) {
            spec.set(OVERHEAD, defined.path(FIXED).deepCopy());
        }
    }

    private static void requireEqual(ObjectNode pod, JsonNode overhead, JsonNode defined) {
        if (!amounts(overhead).equals(amounts(defined))) {
            throw rejected(pod, "Pod's Overhead doesn't match RuntimeClass's defined Overhead");
        }
    }

    private static Map<String, BigDecimal> amounts(JsonNode quantities) {
        return quantities
                .propertyStream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey,
                                each ->
                                        Quantity.amount(each.getValue().asText(""))
                                                .orElse(BigDecimal.ZERO)
                                                .stripTrailingZeros()));
    }

    private static void selectNodes(ObjectNode pod, ObjectNode spec, JsonNode scheduling) {
        for (var label : scheduling.path(SELECTOR).properties()) {
            JsonNode own = spec.path(SELECTOR).path(label.getKey());
            if (own.isTextual() && !own.equals(label.getValue())) {
                throw PodAdmission.forbidden(
                        pod,
                        "conflict: runtimeClass.scheduling.nodeSelector[%1$s] = %2$s;"
                                        .formatted(label.getKey(), label.getValue().asText())
                                + " pod.spec.nodeSelector[%1$s] = %2$s"
                                        .formatted(label.getKey(), own.asText()));
            }
            spec.withObjectProperty(SELECTOR).set(label.getKey(), label.getValue());
        }
        if (scheduling.isObject()) {
            TolerationLists.merge(spec, scheduling.path("tolerations").valueStream().toList());
        }
    }

    private static ApiException rejected(ObjectNode pod, String why) {
        return PodAdmission.forbidden(pod, "pod rejected: " + why);
    }
}
