package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.admission.pod.PodUsage;
import io.leme.gateway.admission.pod.QosClass;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusCause;
import io.leme.machinery.view.ContainerView;
import io.leme.machinery.view.NodeView;
import io.leme.machinery.view.PodView;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Refuses the resize of a pod that its node can't carry out.
public final class NodeResizeSupport implements AdmissionPlugin {
    private final ObjectLookup objects;
    private final Requirement requirement;

    /// A requirement of a resize on the node.
    private interface Requirement {
        /// @param node throws Forbidden if there is none
        void check(ObjectNode pod, ObjectNode before, Supplier<ObjectNode> node);
    }

    private NodeResizeSupport(ObjectLookup objects, Requirement requirement) {
        this.objects = objects;
        this.requirement = requirement;
    }

    /// The plugin `PodResizeValidator`: the node runs Linux, and is large enough for the pod.
    public static NodeResizeSupport ofCapacity(ObjectLookup objects) {
        return new NodeResizeSupport(objects, (pod, _, node) -> requireCapacity(pod, node.get()));
    }

    /// The plugin `NodeDeclaredFeatureValidator`: the kubelet declares that it can resize a pod as
    /// a whole, or an init container.
    public static NodeResizeSupport ofFeatures(ObjectLookup objects) {
        return new NodeResizeSupport(objects, NodeResizeSupport::requireFeatures);
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        ObjectNode before = request.oldObject();
        if (pod == null || before == null || !PodAdmission.isResize(request)) {
            return;
        }
        String name = new PodView(pod).nodeName();
        if (!name.isEmpty() && !pod.path("spec").equals(before.path("spec"))) {
            requirement.check(pod, before, () -> node(pod, name));
        }
    }

    private ObjectNode node(ObjectNode pod, String name) {
        return objects.node(name)
                .orElseThrow(() -> PodAdmission.forbidden(pod, "node \"" + name + "\" not found"));
    }

    private static void requireCapacity(ObjectNode pod, ObjectNode node) {
        String system = node.at("/metadata/labels").path("kubernetes.io/os").asText("linux");
        if (!system.equals("linux")) {
            throw refusal(
                    pod,
                    "UnsupportedPlatform",
                    "pod resize is only supported on linux nodes, node \"%s\" is \"%s\""
                            .formatted(ObjectMeta.of(node).name(), system));
        }
        Map<String, BigDecimal> usage = PodUsage.of(pod.objectNode().set("spec", pod.path("spec")));
        List<String> lacking = new ArrayList<>();
        for (String name : QosClass.RESOURCES) {
            BigDecimal requested = usage.getOrDefault(name, BigDecimal.ZERO);
            BigDecimal allocatable =
                    Quantity.amountOrZero(new NodeView(node).allocatable().path(name));
            if (requested.compareTo(allocatable) > 0) {
                lacking.add(
                        "%s, requested: %s, allocatable: %s"
                                .formatted(name, text(name, requested), text(name, allocatable)));
            }
        }
        if (!lacking.isEmpty()) {
            throw refusal(
                    pod,
                    "NodeCapacity",
                    "node didn't have enough allocatable resources: " + String.join("; ", lacking));
        }
    }

    /// In millicores or bytes.
    private static String text(String resource, BigDecimal amount) {
        return amount.movePointRight(resource.equals("cpu") ? 3 : 0)
                .setScale(0, RoundingMode.CEILING)
                .toPlainString();
    }

    private static ApiException refusal(ObjectNode pod, String cause, String why) {
        return ApiErrors.forbidden(
                PodAdmission.PODS,
                ObjectMeta.of(pod).name(),
                why,
                List.of(new StatusCause(cause, "", "")));
    }

    private static void requireFeatures(
            ObjectNode pod, ObjectNode before, Supplier<ObjectNode> node) {
        List<String> needed = new ArrayList<>();
        if (!pod.at("/spec/resources").equals(before.at("/spec/resources"))) {
            needed.add("InPlacePodLevelResourcesVerticalScaling");
        }
        if (!plainInitContainers(pod).equals(plainInitContainers(before))) {
            needed.add("InPlacePodVerticalScalingInitContainers");
        }
        if (!needed.isEmpty()) {
            node.get().at("/status/declaredFeatures").forEach(each -> needed.remove(each.asText()));
        }
        if (!needed.isEmpty()) {
            throw PodAdmission.forbidden(
                    pod,
                    "pod update requires features %s which are not available on node %s"
                            .formatted(String.join(", ", needed), pod.at("/spec/nodeName")));
        }
    }

    private static List<JsonNode> plainInitContainers(ObjectNode pod) {
        return pod.at("/spec/initContainers")
                .valueStream()
                .filter(each -> !new ContainerView(each).isSidecar())
                .toList();
    }
}
