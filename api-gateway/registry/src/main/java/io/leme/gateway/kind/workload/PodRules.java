package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.pod.QosClass;
import io.leme.gateway.kind.action.PodActions;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.PodAnnotationValidation;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.SecurityProfileAnnotations;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.view.ConditionStatus;
import java.util.List;
import java.util.Map;

/// Pods: their defaults, QoS class and validation. Missing resource requests are set to the limits.
/// Few fields of an existing pod may change.
public final class PodRules implements KindRules {
    static final List<String> CONTAINER_LISTS = List.of("initContainers", "containers");

    private static final String RESOURCES = "resources";
    private static final Map<String, List<List<String>>> WRITTEN_THROUGH =
            Map.of(
                    "ephemeralcontainers",
                    List.of(List.of("f:spec", "f:ephemeralContainers")),
                    "resize",
                    List.of(
                            List.of("f:spec", "f:containers", "*", "f:resources"),
                            List.of("f:spec", "f:containers", "*", "f:resizePolicy"),
                            List.of("f:spec", "f:initContainers", "*", "f:resources"),
                            List.of("f:spec", "f:initContainers", "*", "f:resizePolicy"),
                            List.of("f:spec", "f:resources")));

    private final Features features;

    /// Whether the resources of the pod as a whole get their defaults when admission has set those
    /// of its containers.
    private final boolean defaultsAfterAdmission;

    public PodRules(Features features) {
        this.features = features;
        this.defaultsAfterAdmission =
                features.enabled(FeatureGate.POD_LEVEL_RESOURCES_FIX_DEFAULTING);
    }

    @Override
    public void defaults(ObjectNode pod) {
        JsonNode spec = pod.path("spec");
        PodSpecDefaults.defaults(spec);
        PodStatusRules.defaults(pod.withObjectProperty("status"));
        if (spec instanceof ObjectNode own
                && own.path("terminationGracePeriodSeconds").asLong() < 0) {
            own.put("terminationGracePeriodSeconds", 1);
        }
        if (spec.path("hostNetwork").asBoolean(false)) {
            for (String list : CONTAINER_LISTS) {
                spec.path(list).forEach(each -> exposePorts(each.path("ports")));
            }
        }
        for (String list : CONTAINER_LISTS) {
            for (JsonNode container : spec.path(list)) {
                if (container.path(RESOURCES) instanceof ObjectNode resources) {
                    PodResourceDefaults.requestsToLimits(resources);
                }
            }
        }
        if (!defaultsAfterAdmission) {
            PodResourceDefaults.beforeAdmission(spec);
        }
    }

    /// With `hostNetwork`, the ports of the containers are ports of the host.
    private static void exposePorts(JsonNode ports) {
        for (JsonNode each : ports) {
            if (each instanceof ObjectNode port && port.path("hostPort").asInt(0) == 0) {
                port.set("hostPort", port.path("containerPort"));
            }
        }
    }

    @Override
    public void prepareForCreate(ObjectNode pod) {
        ObjectNode status = pod.withObjectProperty("status");
        if (defaultsAfterAdmission) {
            PodResourceDefaults.afterAdmission(pod.path("spec"));
        }
        status.put("qosClass", QosClass.of(pod.path("spec"), features).text());
        PodSpecDefaults.mergeLabelKeys(pod);
        SecurityProfileAnnotations.copyToFields(pod);
        if (!pod.at("/spec/schedulingGates").isEmpty()) {
            status.putArray("conditions")
                    .addObject()
                    .put("type", "PodScheduled")
                    .put("status", ConditionStatus.FALSE.text())
                    .putNull("lastProbeTime")
                    .<ObjectNode>set("lastTransitionTime", pod.at("/metadata/creationTimestamp"))
                    .put("reason", "SchedulingGated")
                    .put("message", "Scheduling is blocked due to non-empty scheduling gates");
        }
    }

    /// Each subresource changes only the field that it is named after.
    @Override
    public void prepareForUpdate(ObjectNode pod, ObjectNode current, String subresource) {
        switch (subresource) {
            case "ephemeralcontainers" -> PodSubresources.addEphemeralContainers(pod, current);
            case "resize" -> {
                keepPodResources(pod, current);
                if (defaultsAfterAdmission) {
                    PodResourceDefaults.afterAdmission(pod.path("spec"));
                }
                PodSubresources.resize(pod, current, features);
            }
            case "status" -> PodStatusRules.prepare(pod, current);
            case PodActions.BIND -> {
                // Sets `spec.nodeName`.
            }
            default -> {
                keepPodResources(pod, current);
                PodSubresources.requireUnchanged(pod, withPodRequests(current));
            }
        }
    }

    /// A client that does not know the resources of the pod as a whole leaves them out.
    private void keepPodResources(ObjectNode pod, ObjectNode current) {
        if (defaultsAfterAdmission
                && pod.path("spec") instanceof ObjectNode spec
                && !spec.has(RESOURCES)) {
            JsonFields.copy(current.path("spec"), spec, RESOURCES);
        }
    }

    /// A stored pod may lack the default requests of the pod as a whole.
    private ObjectNode withPodRequests(ObjectNode stored) {
        if (!stored.path("spec").has(RESOURCES)) {
            return stored;
        }
        ObjectNode copy = stored.deepCopy();
        defaults(copy);
        return copy;
    }

    @Override
    public List<List<String>> ownableFields(String subresource) {
        return WRITTEN_THROUGH.getOrDefault(subresource, List.of(List.of()));
    }

    @Override
    public void validateCreate(ValidatedField pod) {
        ValidatedField spec = pod.at("spec");
        PodAnnotationValidation.check(pod.at("metadata").at("annotations"), spec);
        RuleTable.check("new-pod-spec", spec);
    }

    @Override
    public void validateUpdate(ValidatedField pod, ObjectNode current) {
        PodAnnotationValidation.checkUpdate(pod, current);
        PodUpdateValidation.check(pod.at("spec"), current.path("spec"));
    }

    @Override
    public void validateStatus(ValidatedField pod, ObjectNode current) {
        PodStatusRules.check(pod.at("status"), current);
    }
}
