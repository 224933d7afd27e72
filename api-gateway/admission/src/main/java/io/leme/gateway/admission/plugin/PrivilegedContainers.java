package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.ContainerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Rejects pods with privileged containers, and objects with a template for such pods
/// (kube-apiserver: `--allow-privileged=false`). Containers that are stored as privileged may stay
/// so, because their objects could otherwise neither be scaled nor lose their finalizers.
public final class PrivilegedContainers implements AdmissionPlugin {

    /// Subresources that can add containers; empty for the object itself.
    private static final Set<String> SUBRESOURCES = Set.of("", "ephemeralcontainers");

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        GroupResource resource = request.resource().groupResource();
        String pod =
                resource.equals(PodAdmission.PODS) ? "" : PodAdmission.templatePointer(resource);
        if (object == null || pod == null || !SUBRESOURCES.contains(request.subresource())) {
            return;
        }
        JsonNode spec = object.at(pod).path("spec");
        ObjectNode before = request.oldObject();
        JsonNode stored = before == null ? MissingNode.getInstance() : before.at(pod).path("spec");
        String path = (pod + "/spec").substring(1).replace('/', '.');
        List<FieldError> errors = new ArrayList<>();
        for (String list : ContainerView.LISTS) {
            for (int i = 0; i < spec.path(list).size(); i++) {
                JsonNode container = spec.path(list).get(i);
                if (isPrivileged(container) && !hasPrivileged(stored.path(list), container)) {
                    errors.add(
                            FieldError.forbidden(
                                    "%s.%s[%d].securityContext.privileged".formatted(path, list, i),
                                    "disallowed by cluster policy"));
                }
            }
        }
        if (hasHostProcess(spec) && !hasHostProcess(stored)) {
            errors.add(
                    FieldError.forbidden(
                            path, "hostProcess containers are disallowed by cluster policy"));
        }
        if (!errors.isEmpty()) {
            throw request.invalid(errors);
        }
    }

    private static boolean isPrivileged(JsonNode container) {
        return container.at("/securityContext/privileged").asBoolean(false);
    }

    private static boolean hasPrivileged(JsonNode containers, JsonNode named) {
        return containers
                .valueStream()
                .anyMatch(
                        each -> each.path("name").equals(named.path("name")) && isPrivileged(each));
    }

    /// On Windows, a process of the host is what a privileged container is on Linux.
    private static boolean hasHostProcess(JsonNode spec) {
        String field = "/securityContext/windowsOptions/hostProcess";
        boolean ofPod = spec.at(field).asBoolean(false);
        return ContainerView.LISTS.stream()
                .flatMap(list -> spec.path(list).valueStream())
                .anyMatch(container -> container.at(field).asBoolean(ofPod));
    }
}
