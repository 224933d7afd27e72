package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.FieldError;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The finalizers of most built-in kinds need a domain, unless Kubernetes defines them.
final class FinalizerNames {
    private static final Set<String> STANDARD =
            Set.of("kubernetes", "orphan", "foregroundDeletion");
    private static final Set<String> STRICT_GROUPS =
            Set.of(
                    "",
                    "apps",
                    "autoscaling",
                    "batch",
                    "certificates.k8s.io",
                    "discovery.k8s.io",
                    "flowcontrol.apiserver.k8s.io",
                    "networking.k8s.io",
                    "rbac.authorization.k8s.io",
                    "resource.k8s.io",
                    "scheduling.k8s.io",
                    "storage.k8s.io");

    private FinalizerNames() {}

    /// @param current null for a new object; its finalizers may stay
    static void check(
            String group, ObjectMeta meta, @Nullable ObjectNode current, List<FieldError> errors) {
        List<String> finalizers = meta.finalizers();
        Set<String> stored =
                current == null || finalizers.isEmpty()
                        ? Set.of()
                        : new HashSet<>(ObjectMeta.of(current).finalizers());
        for (int i = 0; i < finalizers.size(); i++) {
            String name = finalizers.get(i);
            boolean allowed =
                    name.contains("/")
                            || STANDARD.contains(name)
                            || !STRICT_GROUPS.contains(group)
                            || stored.contains(name);
            if (!allowed) {
                errors.add(
                        FieldError.invalid(
                                "metadata.finalizers[" + i + "]",
                                name,
                                "name is neither a standard finalizer name nor is it fully"
                                        + " qualified"));
            }
        }
    }
}
