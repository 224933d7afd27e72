package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.plugin.LimitRangeItem.Requirements;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.admission.pod.PodUsage;
import io.leme.gateway.admission.pod.QosClass;
import io.leme.gateway.admission.pod.ResourceAmounts;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ErrorLimits;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Enforces the limit ranges of a namespace on new and resized pods and on all writes of claims,
/// and sets default requests and limits on containers. This is the plugin `LimitRanger` of
/// kube-apiserver.
public record LimitRanger(ObjectLookup objects) implements AdmissionPlugin {
    private static final GroupVersionResource RANGES =
            new GroupVersionResource("", "v1", "limitranges");
    private static final GroupResource CLAIMS = new GroupResource("", "persistentvolumeclaims");

    private static final String ANNOTATION = "kubernetes.io/limit-ranger";

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !isOfPodResources(request)) {
            return;
        }
        List<String> changes = new ArrayList<>();
        for (LimitRangeItem range : ranges(request.namespace(), "Container")) {
            for (JsonNode container : pod.at("/spec/containers")) {
                changes.addAll(range.setDefaults((ObjectNode) container, "container"));
            }
            for (JsonNode container : pod.at("/spec/initContainers")) {
                changes.addAll(range.setDefaults((ObjectNode) container, "init container"));
            }
        }
        if (!changes.isEmpty()) {
            pod.withObject("/metadata/annotations")
                    .put(ANNOTATION, "LimitRanger plugin set: " + String.join("; ", changes));
        }
    }

    private static boolean isOfPodResources(AdmissionRequest request) {
        ObjectNode before = request.oldObject();
        return PodAdmission.isCreation(request)
                || (PodAdmission.isResize(request)
                        && before != null
                        && !ObjectMeta.of(before).isTerminating());
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        ObjectNode before = request.oldObject();
        boolean isTerminating = before != null && ObjectMeta.of(before).isTerminating();
        boolean resizes = PodAdmission.isResize(request);
        if (object == null || isTerminating || !(request.subresource().isEmpty() || resizes)) {
            return;
        }
        GroupResource resource = request.resource().groupResource();
        List<String> errors = new ArrayList<>();
        if (isOfPodResources(request)) {
            validatePod(request.namespace(), object.path("spec"), errors);
        } else if (resource.equals(CLAIMS)) {
            // The limits of a claim have no effect, so only its requests are bounded.
            var requirements =
                    new Requirements(
                            ResourceAmounts.all(object.at("/spec/resources/requests")), Map.of());
            ranges(request.namespace(), LimitRangeItem.CLAIM)
                    .forEach(range -> range.validate(requirements, errors));
        }
        if (!errors.isEmpty()) {
            String why = errors.size() == 1 ? errors.getFirst() : errors.toString();
            throw request.forbidden(why);
        }
    }

    private void validatePod(String namespace, JsonNode spec, List<String> errors) {
        for (LimitRangeItem range : ranges(namespace, "Container")) {
            for (JsonNode container : PodAdmission.containers(spec)) {
                if (errors.size() >= ErrorLimits.MAX_PROBLEMS) {
                    return;
                }
                range.validate(Requirements.of(container), errors);
                range.validateRatios(Requirements.of(container), errors);
            }
        }
        List<LimitRangeItem> ofPods = ranges(namespace, "Pod");
        if (!ofPods.isEmpty()) {
            var total = new Requirements(total(spec, "requests"), total(spec, "limits"));
            for (LimitRangeItem range : ofPods) {
                range.validate(total, errors);
                range.validateRatios(total, errors);
            }
        }
    }

    /// The CPU and memory of the pod as a whole take the place of its containers'.
    private static Map<String, BigDecimal> total(JsonNode spec, String field) {
        Map<String, BigDecimal> own = PodUsage.ofPodLevel(spec, field);
        own.keySet().retainAll(QosClass.RESOURCES);
        return ResourceAmounts.merged(PodUsage.ofContainers(spec, field), own, (_, ofPod) -> ofPod);
    }

    private List<LimitRangeItem> ranges(String namespace, String type) {
        List<LimitRangeItem> ranges = new ArrayList<>();
        for (ObjectNode object : objects.all(RANGES, namespace)) {
            for (JsonNode item : object.path("spec").path("limits")) {
                if (item.path("type").asText("").equals(type)) {
                    ranges.add(new LimitRangeItem(type, item));
                }
            }
        }
        return ranges;
    }
}
