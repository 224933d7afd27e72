package io.leme.gateway.kind.action;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.SubresourceAction;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusDetails;
import io.leme.machinery.view.ConditionStatus;
import io.leme.machinery.view.PodView;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The subresources `binding` and `eviction` of pods.
///
/// @param pods the resource
/// @param budgets `poddisruptionbudgets`
/// @param clock for the times of conditions and evictions
public record PodActions(Supplier<Resource> pods, Supplier<Resource> budgets, InstantSource clock) {
    /// The subresource that sets the node of a pod, once, together with the condition
    /// `PodScheduled`.
    public static final String BIND = "binding";

    private static final int CREATED = 201;
    private static final GroupResource BINDING = new GroupResource("", "pods/binding");

    public Map<String, SubresourceAction> byName() {
        return Map.of(
                BIND,
                respondingWithStatus(this::bind),
                "eviction",
                respondingWithStatus(new PodEviction(pods, budgets, clock)::evict));
    }

    /// An action that responds with a Status of success.
    private interface StatusAction {
        void perform(
                RequestContext context, NamespacedName name, ObjectNode body, WriteOptions options);
    }

    private static SubresourceAction respondingWithStatus(StatusAction action) {
        return (context, name, body, options) -> {
            action.perform(context, name, body, options);
            return ApiStatus.success(StatusDetails.NONE).toJson().put("code", CREATED);
        };
    }

    private void bind(
            RequestContext context, NamespacedName name, ObjectNode body, WriteOptions options) {
        PodActionRules.requireBinding(name, body);
        String node = body.at("/target/name").asText("");
        pods.get()
                .patch(
                        context,
                        name,
                        BIND,
                        pod -> withScheduledCondition(bound(pod, node, body)),
                        options);
    }

    /// The pod with its node. The uid and resourceVersion of a binding are preconditions, because
    /// another pod may have the name by now. They are set on the result, where the update checks
    /// them.
    private static ObjectNode bound(ObjectNode pod, String node, ObjectNode binding) {
        String name = ObjectMeta.of(pod).name();
        String before = new PodView(pod).nodeName();
        if (!before.isEmpty()) {
            throw ApiErrors.conflict(
                    BINDING,
                    name,
                    "pod " + name + " is already assigned to node \"" + before + "\"");
        }
        if (ObjectMeta.of(pod).isTerminating()) {
            throw ApiErrors.conflict(
                    BINDING,
                    name,
                    "pod " + name + " is being deleted, cannot be assigned to a host");
        }
        if (!pod.at("/spec/schedulingGates").isEmpty()) {
            throw ApiErrors.conflict(
                    BINDING, name, "pod " + name + " has non-empty .spec.schedulingGates");
        }
        ObjectNode result = pod.deepCopy();
        for (String condition : List.of("uid", "resourceVersion")) {
            ObjectMeta.of(result).set(condition, binding.at("/metadata/" + condition).asText(""));
        }
        result.withObjectProperty("spec").put("nodeName", node);
        for (String field : List.of("/metadata/annotations", "/metadata/labels")) {
            for (Map.Entry<String, JsonNode> each : binding.at(field).properties()) {
                result.withObject(field).set(each.getKey(), each.getValue());
            }
        }
        return result;
    }

    /// @param pod changed in place
    private ObjectNode withScheduledCondition(ObjectNode pod) {
        ObjectNode status = pod.withObjectProperty("status");
        status.remove("nominatedNodeName");
        status.withArrayProperty("conditions")
                .removeIf(each -> each.path("type").asText("").equals("PodScheduled"))
                .addObject()
                .put("type", "PodScheduled")
                .put("status", ConditionStatus.TRUE.text())
                .put("lastTransitionTime", KubernetesTime.seconds(clock.instant()));
        return pod;
    }
}
