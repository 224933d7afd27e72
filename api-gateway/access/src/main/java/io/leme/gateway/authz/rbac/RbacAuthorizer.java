package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.Undecided;
import io.leme.gateway.authz.rbac.BindingIndex.Grant;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// Authorizes requests by role-based access control. All roles and bindings are kept in memory and
/// indexed, so a decision looks up the user and its groups and reads no object. Nothing is allowed
/// before [#follow] is called.
///
/// Threads: any. While a kind is being read for the first time, callers wait for a few seconds.
public final class RbacAuthorizer implements Authorizer, AutoCloseable {
    private static final Duration FIRST_READ = Duration.ofSeconds(3);
    private static final String CLUSTER = "";

    private final Map<NamespacedName, List<Rule>> roles = new ConcurrentHashMap<>();
    private final BindingIndex bindings = new BindingIndex();
    private final List<ResourceInformer> informers = new CopyOnWriteArrayList<>();

    /// Starts to watch roles and bindings.
    ///
    /// @return the informers of the four kinds
    public List<ResourceInformer> follow(ResourceCatalog catalog) {
        ResourceInformer.Listener roleIndex = new RoleIndex(roles);
        watch(catalog, RbacResources.CLUSTER_ROLES, roleIndex);
        watch(catalog, RbacResources.ROLES, roleIndex);
        watch(catalog, RbacResources.CLUSTER_BINDINGS, bindings);
        watch(catalog, RbacResources.BINDINGS, bindings);
        return List.copyOf(informers);
    }

    /// Waits until all stored roles and bindings are in effect.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException when the store can't be reached
    void awaitCurrent() throws InterruptedException {
        for (ResourceInformer each : informers) {
            each.awaitCurrent();
        }
    }

    private void watch(
            ResourceCatalog catalog,
            GroupVersionResource kind,
            ResourceInformer.Listener listener) {
        informers.add(ResourceInformer.start(catalog.find(kind).orElseThrow(), listener));
    }

    /// The number of changes of roles and bindings that are in effect.
    public long changes() {
        long changes = 0;
        for (ResourceInformer each : informers) {
            changes += each.changes();
        }
        return changes;
    }

    @Override
    public void close() {
        informers.forEach(ResourceInformer::close);
    }

    @Override
    public Decision decide(User user, Action action) {
        if (!awaitSynced()) {
            throw Undecided.because("roles and bindings have not been read yet");
        }
        String namespace = action instanceof Action.OnResource asked ? asked.namespace() : CLUSTER;
        Set<String> missing = new TreeSet<>();
        for (Grant grant : grants(user, namespace)) {
            List<Rule> rules = roles.get(grant.role());
            if (rules == null) {
                missing.add(notFound(grant.role()));
            } else if (rules.stream().anyMatch(rule -> rule.allows(action))) {
                return new Decision.Allowed(grant.reason());
            }
        }
        return new Decision.NoOpinion(
                switch (missing.size()) {
                    case 0 -> "";
                    case 1 -> "RBAC: " + String.join("", missing);
                    default -> "RBAC: " + missing;
                });
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        if (!awaitSynced()) {
            return List.of();
        }
        return grants(user, namespace).stream()
                .flatMap(grant -> roles.getOrDefault(grant.role(), List.of()).stream())
                .toList();
    }

    /// All grants of a user, those of cluster role bindings first.
    private List<Grant> grants(User user, String namespace) {
        List<Subject> subjects = Subject.of(user);
        List<Grant> grants = new ArrayList<>();
        subjects.forEach(subject -> grants.addAll(bindings.of(CLUSTER, subject)));
        if (!namespace.isEmpty()) {
            subjects.forEach(subject -> grants.addAll(bindings.of(namespace, subject)));
        }
        return grants;
    }

    private static String notFound(NamespacedName role) {
        return "%s.rbac.authorization.k8s.io \"%s\" not found"
                .formatted(role.namespace().isEmpty() ? "clusterrole" : "role", role.name());
    }

    /// Keeps the parsed rules of roles.
    private record RoleIndex(Map<NamespacedName, List<Rule>> rules)
            implements ResourceInformer.Listener {
        @Override
        public void put(NamespacedName name, ObjectNode role) {
            rules.put(name, PolicyRules.of(role));
        }

        @Override
        public void remove(NamespacedName name) {
            rules.remove(name);
        }
    }

    private boolean awaitSynced() {
        return !informers.isEmpty() && ResourceInformer.awaitAll(informers, FIRST_READ);
    }
}
