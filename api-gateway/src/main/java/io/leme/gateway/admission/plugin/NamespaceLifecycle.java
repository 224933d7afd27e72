package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.meta.GroupResource;
import io.leme.gateway.meta.ObjectMeta;
import io.leme.gateway.meta.status.ApiErrors;
import io.leme.gateway.meta.status.StatusCause;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Rejects new objects in a namespace that does not exist or is terminating, and the deletion of
/// the system namespaces.
public final class NamespaceLifecycle implements AdmissionPlugin {
    private static final GroupResource NAMESPACES = new GroupResource("", "namespaces");
    private static final Set<String> SYSTEM_NAMESPACES =
            Set.of("default", "kube-system", "kube-public");

    private final Function<String, Optional<ObjectNode>> namespaces;

    /// @param namespaces finds a namespace by its name
    public NamespaceLifecycle(Function<String, Optional<ObjectNode>> namespaces) {
        this.namespaces = namespaces;
    }

    @Override
    public void validate(AdmissionRequest request) {
        switch (request.operation()) {
            case CREATE -> requireActive(request, namespaces);
            case DELETE -> rejectSystemNamespace(request);
            case UPDATE, CONNECT -> {
                // Objects in a terminating namespace may still be updated: their finalizers have to
                // be removed.
            }
        }
    }

    /// @param namespaces finds a namespace by its name
    static void requireActive(
            AdmissionRequest request, Function<String, Optional<ObjectNode>> namespaces) {
        String name = request.namespace();
        if (name.isEmpty()) {
            return;
        }

        ObjectNode namespace =
                namespaces.apply(name).orElseThrow(() -> ApiErrors.notFound(NAMESPACES, name));
        if (ObjectMeta.of(namespace).isTerminating()) {
            StatusCause cause =
                    new StatusCause(
                            "NamespaceTerminating",
                            "namespace " + name + " is being terminated",
                            "metadata.namespace");
            throw ApiErrors.forbidden(
                    request.resource().groupResource(),
                    request.name(),
                    "unable to create new content in namespace "
                            + name
                            + " because it is being terminated",
                    List.of(cause));
        }
    }

    private static void rejectSystemNamespace(AdmissionRequest request) {
        boolean namespace = request.resource().groupResource().equals(NAMESPACES);
        if (namespace && SYSTEM_NAMESPACES.contains(request.name())) {
            throw ApiErrors.forbidden(
                    NAMESPACES, request.name(), "this namespace may not be deleted");
        }
    }
}
