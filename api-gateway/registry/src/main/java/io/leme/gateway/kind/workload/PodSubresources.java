package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.admission.pod.QosClass;
import io.leme.gateway.kind.validation.SubresourceWrites;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.view.RestartPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The parts of a pod's `spec` that change only through their subresources: the node, the
/// resources, and the ephemeral containers. All methods throw Invalid for a change that is refused.
final class PodSubresources {
    private static final GroupKind POD = new GroupKind("", "Pod");
    private static final String EPHEMERAL = "ephemeralContainers";
    private static final String RESOURCES = "resources";

    private static final List<String> AMOUNTS = List.of("requests", "limits");

    private PodSubresources() {}

    /// For a write of the pod itself.
    static void requireUnchanged(ObjectNode pod, ObjectNode current) {
        JsonNode spec = pod.path("spec");
        JsonNode before = current.path("spec");
        boolean same = same(spec, before, List.of("nodeName", EPHEMERAL, RESOURCES));
        for (String list : PodRules.CONTAINER_LISTS) {
            int count = spec.path(list).size();
            for (int i = 0; count == before.path(list).size() && i < count; i++) {
                JsonNode now = spec.path(list).get(i).path(RESOURCES);
                JsonNode old = before.path(list).get(i).path(RESOURCES);
                same &= now.equals(old) || (now.isEmpty() && old.isEmpty());
            }
        }
        if (!same) {
            SubresourceWrites.require(
                    POD, pod, root -> PodUpdateValidation.refuse(root.at("spec"), before, spec));
        }
    }

    private static boolean same(JsonNode one, JsonNode other, List<String> fields) {
        return fields.stream().allMatch(field -> one.path(field).equals(other.path(field)));
    }

    static void addEphemeralContainers(ObjectNode pod, ObjectNode current) {
        keepOnly(EPHEMERAL, pod, current);
        SubresourceWrites.require(POD, pod, root -> checkEphemeral(root, current));
    }

    private static void checkEphemeral(ValidatedField pod, ObjectNode current) {
        if (PodAdmission.isMirror(current)) {
            pod.key("").forbidden("static pods do not support ephemeral containers");
            return;
        }
        ValidatedField containers = pod.at("spec").at(EPHEMERAL);
        Map<JsonNode, JsonNode> byName = new HashMap<>();
        containers.value().forEach(each -> byName.put(each.path("name"), each));
        for (JsonNode old : current.path("spec").path(EPHEMERAL)) {
            JsonNode now = byName.get(old.path("name"));
            if (!old.equals(now)) {
                containers.forbidden(
                        "existing ephemeral containers %s may not be %s"
                                .formatted(
                                        old.path("name"), now == null ? "removed\n" : "changed\n"));
            }
        }
    }

    static void resize(ObjectNode pod, ObjectNode current, Features features) {
        SubresourceWrites.require(POD, pod, root -> checkResize(root, current, features));
        JsonNode wanted = pod.path("spec");
        keepOnly(RESOURCES, pod, current);
        for (String list : PodRules.CONTAINER_LISTS) {
            JsonNode containers = pod.path("spec").path(list);
            for (int i = 0; i < containers.size(); i++) {
                JsonFields.copy(
                        wanted.path(list).path(i), (ObjectNode) containers.get(i), RESOURCES);
            }
        }
    }

    /// Undoes all changes but those of one field of `spec`.
    private static void keepOnly(String field, ObjectNode pod, ObjectNode current) {
        ObjectNode spec = current.path("spec").deepCopy();
        JsonFields.copy(pod.path("spec"), spec, field);
        pod.set("spec", spec);
        SubresourceWrites.restoreMetadata(pod, current);
    }

    private static void checkResize(ValidatedField pod, ObjectNode current, Features features) {
        if (PodAdmission.isMirror(current)
                || current.at("/spec/os/name").asText("").equals("windows")) {
            pod.key("")
                    .forbidden(
                            (PodAdmission.isMirror(current) ? "static" : "windows")
                                    + " pods cannot be resized");
            return;
        }
        ValidatedField spec = pod.at("spec");
        JsonNode before = current.path("spec");
        if (!features.enabled(FeatureGate.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING)
                && (before.has(RESOURCES) || spec.at(RESOURCES).isPresent())) {
            pod.key("")
                    .forbidden(
                            "resize of pods with pod-level resources is forbidden when"
                                    + " InPlacePodLevelResourcesVerticalScalingEnabled feature"
                                    + " gate is disabled");
            return;
        }
        if (!features.enabled(FeatureGate.IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS)) {
            checkInitContainersStay(spec, before);
        }
        String quality = QosClass.of(before, features).text();
        if (!quality.equals(QosClass.of(spec.value(), features).text())) {
            spec.invalid(quality, "Pod QOS Class may not change as a result of resizing");
        }
        if (!nodeCanResize(current)) {
            spec.forbidden("Pod running on node without support for resize");
        }
        checkPodLevel(spec, before);
        for (String list : PodRules.CONTAINER_LISTS) {
            List<ValidatedField> containers = spec.at(list).elements();
            if (containers.size() != before.path(list).size()) {
                spec.at(list).forbidden(list + " may not be added or removed on resize");
                continue;
            }
            for (int i = 0; i < containers.size(); i++) {
                checkContainer(spec, list, containers.get(i), before.path(list).get(i));
            }
        }
    }

    private static void checkInitContainersStay(ValidatedField spec, JsonNode before) {
        JsonNode containers = spec.at("initContainers").value();
        for (int i = 0; i < containers.size(); i++) {
            JsonNode old = before.path("initContainers").path(i);
            if (!RestartPolicy.ALWAYS.is(old.path("restartPolicy"))
                    && !same(containers.get(i), old, List.of(RESOURCES))) {
                spec.forbidden("resources for non-sidecar init containers are immutable");
            }
        }
    }

    private static void checkPodLevel(ValidatedField spec, JsonNode before) {
        if (!before.path(RESOURCES).isEmpty() && !spec.at(RESOURCES).isPresent()) {
            spec.at(RESOURCES).forbidden("pod-level resources cannot be removed");
            return;
        }
        checkNoneRemoved(spec.at(RESOURCES), before.path(RESOURCES), "pod-level resource ");
        if (!fixedResources(spec.value()).equals(fixedResources(before))) {
            spec.forbidden("only cpu and memory resources are mutable at pod-level");
        }
    }

    private static void checkContainer(
            ValidatedField spec, String list, ValidatedField container, JsonNode before) {
        if (!container.at("name").value().equals(before.path("name"))) {
            container.at("name").forbidden(list + " may not be renamed or reordered on resize");
            return;
        }
        checkNoneRemoved(container.at(RESOURCES), before.path(RESOURCES), "resource ");
        if (fixedResources(container.value()).equals(fixedResources(before))
                && same(container.value(), before, List.of("resizePolicy"))) {
            return;
        }
        if (list.equals("containers")) {
            spec.forbidden("only cpu and memory resources are mutable");
        } else {
            container.forbidden(
                    "only cpu and memory resources for init or sidecar containers are mutable");
        }
    }

    private static void checkNoneRemoved(ValidatedField resources, JsonNode before, String what) {
        for (String list : AMOUNTS) {
            ValidatedField amounts = resources.at(list);
            if (!before.path(list).properties().stream()
                    .allMatch(each -> amounts.value().has(each.getKey()))) {
                amounts.forbidden(what + list + " cannot be removed");
            }
        }
    }

    /// @param owner a container, or the `spec` of a pod
    private static ObjectNode fixedResources(JsonNode owner) {
        ObjectNode resources =
                owner.path(RESOURCES) instanceof ObjectNode own
                        ? own.deepCopy()
                        : JsonNodeFactory.instance.objectNode();
        AMOUNTS.forEach(list -> resources.withObjectProperty(list).remove(QosClass.RESOURCES));
        return resources;
    }

    /// A kubelet that can resize reports the resources of running containers.
    private static boolean nodeCanResize(ObjectNode pod) {
        for (JsonNode container : pod.at("/status/containerStatuses")) {
            if (container.path("state").has("running")) {
                return container.has(RESOURCES);
            }
        }
        return true;
    }
}
