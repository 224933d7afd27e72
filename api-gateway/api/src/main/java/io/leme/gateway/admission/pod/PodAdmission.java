package io.leme.gateway.admission.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Functions that the plugins for pods share.
public final class PodAdmission {
    public static final GroupResource PODS = new GroupResource("", "pods");

    /// The annotation of pods that represent the static pods of a kubelet.
    public static final String MIRROR = "kubernetes.io/config.mirror";

    private static final Map<GroupResource, String> TEMPLATES =
            Map.of(
                    new GroupResource("", "podtemplates"), "/template",
                    new GroupResource("", "replicationcontrollers"), "/spec/template",
                    new GroupResource("apps", "daemonsets"), "/spec/template",
                    new GroupResource("apps", "deployments"), "/spec/template",
                    new GroupResource("apps", "replicasets"), "/spec/template",
                    new GroupResource("apps", "statefulsets"), "/spec/template",
                    new GroupResource("batch", "jobs"), "/spec/template",
                    new GroupResource("batch", "cronjobs"), "/spec/jobTemplate/spec/template");

    private PodAdmission() {}

    /// The JSON pointer to the pod template of a kind; null if it has none.
    public static @Nullable String templatePointer(GroupResource resource) {
        return TEMPLATES.get(resource);
    }

    /// Whether the request creates a pod.
    public static boolean isCreation(AdmissionRequest request) {
        return request.operation() == AdmissionRequest.Operation.CREATE && isAbout(request);
    }

    /// Whether the request writes a pod itself, and not one of its subresources.
    public static boolean isAbout(AdmissionRequest request) {
        return request.subresource().isEmpty()
                && request.resource().groupResource().equals(PODS)
                && request.object() != null;
    }

    /// Whether the request changes the resources of the containers of a pod, through the
    /// subresource `resize`.
    public static boolean isResize(AdmissionRequest request) {
        return request.subresource().equals("resize")
                && request.operation() == AdmissionRequest.Operation.UPDATE
                && request.resource().groupResource().equals(PODS);
    }

    /// Whether this is a mirror pod: it represents a static pod of a kubelet.
    public static boolean isMirror(JsonNode pod) {
        return pod.path("metadata").path("annotations").has(MIRROR);
    }

    /// The `spec` of a pod; created if absent.
    public static ObjectNode spec(ObjectNode pod) {
        return pod.withObjectProperty("spec");
    }

    /// The containers of a `spec`, init containers first.
    public static List<JsonNode> containers(JsonNode spec) {
        return Stream.of("initContainers", "containers")
                .flatMap(list -> spec.path(list).valueStream())
                .toList();
    }

    public static ApiException forbidden(ObjectNode pod, String why) {
        ObjectMeta meta = ObjectMeta.of(pod);
        return ApiErrors.forbidden(
                PODS, meta.name().isEmpty() ? meta.generateName() : meta.name(), why);
    }
}
