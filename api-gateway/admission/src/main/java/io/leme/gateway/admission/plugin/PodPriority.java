package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.view.PreemptionPolicy;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Resolves the priority class of new pods into a number and a preemption policy, which schedulers
/// and kubelets use. Later changes of the class do not affect existing pods.
public record PodPriority(ObjectLookup objects) implements AdmissionPlugin {
    private static final GroupVersionResource CLASSES =
            new GroupVersionResource("scheduling.k8s.io", "v1", "priorityclasses");
    private static final String CLASS = "priorityClassName";
    private static final String PRIORITY = "priority";
    private static final String POLICY = "preemptionPolicy";
    private static final String PREEMPTS = PreemptionPolicy.PREEMPT_LOWER_PRIORITY.text();

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isAbout(request)) {
            return;
        }
        switch (request.operation()) {
            case CREATE -> resolve(pod);
            case UPDATE -> keep(pod, request.oldObject());
            case DELETE, CONNECT -> {
                // These have no priority.
            }
        }
    }

    /// There is at most one default class.
    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        ObjectNode before = request.oldObject();
        if (object == null
                || !request.resource().groupResource().equals(CLASSES.groupResource())
                || !isDefault(object)
                || (before != null && isDefault(before))) {
            return;
        }
        Optional<String> other =
                defaultClass()
                        .map(found -> ObjectMeta.of(found).name())
                        .filter(name -> before == null || !name.equals(request.name()));
        if (other.isPresent()) {
            throw request.forbidden(
                    "PriorityClass %s is already marked as default. Only one default can exist"
                            .formatted(other.get()));
        }
    }

    /// Of several defaults, which concurrent requests can make, the one with the lowest value.
    private Optional<ObjectNode> defaultClass() {
        return objects.all(CLASSES, "").stream()
                .filter(PodPriority::isDefault)
                .min(Comparator.comparingInt(each -> each.path("value").asInt(0)));
    }

    private static boolean isDefault(ObjectNode priorityClass) {
        return priorityClass.path("globalDefault").asBoolean(false);
    }

    /// A client that replaces a pod may omit the resolved fields.
    private static void keep(ObjectNode pod, @Nullable ObjectNode before) {
        if (before == null) {
            return;
        }
        ObjectNode spec = PodAdmission.spec(pod);
        for (String field : List.of(PRIORITY, POLICY)) {
            JsonNode known = before.path("spec").path(field);
            if (!spec.has(field) && !known.isMissingNode()) {
                spec.set(field, known);
            }
        }
    }

    private void resolve(ObjectNode pod) {
        ObjectNode spec = PodAdmission.spec(pod);
        Optional<ObjectNode> found = classOf(pod, spec.path(CLASS).asText(""));
        found.ifPresent(each -> spec.set(CLASS, each.path("metadata").path("name")));
        int priority = found.map(each -> each.path("value").asInt(0)).orElse(0);
        JsonNode asked = spec.path(PRIORITY);
        if (asked.isNumber() && asked.asInt() != priority) {
            throw PodAdmission.forbidden(
                    pod,
                    ("the integer value of priority (%d) must not be provided in pod spec;"
                                    + " priority admission controller computed %d from the given"
                                    + " PriorityClass name")
                            .formatted(asked.asInt(), priority));
        }
        spec.set(PRIORITY, IntNode.valueOf(priority));
        String policy = found.map(each -> each.path(POLICY).asText(PREEMPTS)).orElse(PREEMPTS);
        String askedPolicy = spec.path(POLICY).asText(policy);
        if (!askedPolicy.equals(policy)) {
            throw PodAdmission.forbidden(
                    pod,
                    ("the string value of PreemptionPolicy (%s) must not be provided in pod spec;"
                                    + " priority admission controller computed %s from the given"
                                    + " PriorityClass name")
                            .formatted(askedPolicy, policy));
        }
        spec.put(POLICY, policy);
    }

    /// The class that the pod names, or the default class.
    private Optional<ObjectNode> classOf(ObjectNode pod, String name) {
        if (name.isEmpty()) {
            return defaultClass();
        }
        return Optional.of(
                objects.find(CLASSES, new NamespacedName("", name))
                        .orElseThrow(() ->
                                PodAdmission.forbidden(
                                        pod, "no PriorityClass with name " + name + " was found")));
    }
}
