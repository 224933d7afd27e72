package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.meta.NamespacedName;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// An index of role bindings by subject.
///
/// Threads: any thread may read. One thread changes the cluster role bindings, another one the role
/// bindings of namespaces. A binding stays visible while it is updated.
final class BindingIndex implements ResourceInformer.Listener {
    private static final String CLUSTER_ROLE = "ClusterRole";

    private final Map<Key, Map<String, Grant>> grants = new ConcurrentHashMap<>();
    private final Map<NamespacedName, Set<Subject>> subjects = new ConcurrentHashMap<>();

    /// A subject in a namespace, or in the whole cluster if the namespace is empty.
    private record Key(String namespace, Subject subject) {}

    /// The grants of a subject in a namespace, ordered by the names of the bindings.
    ///
    /// @param namespace empty for cluster role bindings
    Collection<Grant> of(String namespace, Subject subject) {
        return grants.getOrDefault(new Key(namespace, subject), Map.of()).values();
    }

    @Override
    public void put(NamespacedName name, ObjectNode binding) {
        Map<Subject, Grant> current = grants(name, binding);
        current.forEach((subject, grant) ->
                grants.computeIfAbsent(
                                new Key(name.namespace(), subject),
                                _ -> new ConcurrentSkipListMap<>())
                        .put(name.name(), grant));
        for (Subject before : subjects.getOrDefault(name, Set.of())) {
            if (!current.containsKey(before)) {
                removeGrant(name, before);
            }
        }
        subjects.put(name, Set.copyOf(current.keySet()));
    }

    @Override
    public void remove(NamespacedName name) {
        subjects.getOrDefault(name, Set.of()).forEach(subject -> removeGrant(name, subject));
        subjects.remove(name);
    }

    private void removeGrant(NamespacedName name, Subject subject) {
        Key key = new Key(name.namespace(), subject);
        Map<String, Grant> byName = grants.getOrDefault(key, Map.of());
        if (byName.containsKey(name.name())) {
            byName.remove(name.name());
        }
        if (byName.isEmpty()) {
            grants.remove(key);
        }
    }

    private static Map<Subject, Grant> grants(NamespacedName name, JsonNode binding) {
        String kind = binding.path("roleRef").path("kind").asText("");
        String roleName = binding.path("roleRef").path("name").asText("");
        if (roleName.isEmpty()) {
            return Map.of();
        }
        boolean clusterWide = name.namespace().isEmpty();
        NamespacedName role =
                new NamespacedName(kind.equals(CLUSTER_ROLE) ? "" : name.namespace(), roleName);
        String source =
                "RBAC: allowed by %s \"%s\" of %s \"%s\" to "
                        .formatted(
                                clusterWide ? "ClusterRoleBinding" : "RoleBinding",
                                clusterWide ? name.name() : name.name() + "/" + name.namespace(),
                                kind,
                                roleName);
        Map<Subject, Grant> grants = new HashMap<>();
        for (JsonNode subject : binding.path("subjects")) {
            String reason = source + Subject.describe(subject, name.namespace());
            Subject.read(subject, name.namespace())
                    .ifPresent(found -> grants.put(found, new Grant(role, reason)));
        }
        return grants;
    }

    /// A role that a binding grants to one of its subjects.
    ///
    /// @param role without a namespace for a cluster role
    /// @param reason text of decisions that are based on this grant
    record Grant(NamespacedName role, String reason) {}
}
