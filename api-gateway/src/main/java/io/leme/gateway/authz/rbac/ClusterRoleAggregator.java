package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.meta.NamespacedName;
import io.leme.gateway.meta.ObjectMeta;
import io.leme.gateway.meta.option.FieldValidation;
import io.leme.gateway.meta.option.WriteOptions;
import io.leme.gateway.meta.selector.LabelSelector;
import io.leme.gateway.meta.status.ApiException;
import io.leme.gateway.meta.status.StatusReason;
import io.leme.gateway.registry.LabelSelectorText;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Fills the rules of cluster roles with an `aggregationRule`, like the cluster role aggregation
/// controller: they are the rules of all cluster roles whose labels it selects.
///
/// Threads: one thread watches the cluster roles and writes the changes. Several gateways, or a
/// controller manager, compute the same rules, so they don't conflict.
public final class ClusterRoleAggregator implements AutoCloseable {
    private final ResourceInformer informer;

    private ClusterRoleAggregator(Resource roles) {
        this.informer = ResourceInformer.start(roles, new Aggregation(roles, new TreeMap<>()));
    }

    public static ClusterRoleAggregator start(ResourceCatalog catalog) {
        return new ClusterRoleAggregator(catalog.find(RbacResources.CLUSTER_ROLES).orElseThrow());
    }

    /// Waits until all stored aggregated roles have their current rules.
    ///
    /// @throws ApiException when the store can't be reached
    void awaitCurrent() throws InterruptedException {
        informer.awaitCurrent();
    }

    @Override
    public void close() {
        informer.close();
    }

    /// @param known all cluster roles, in the order in which their rules are added
    private record Aggregation(Resource roles, Map<NamespacedName, ObjectNode> known)
            implements ResourceInformer.Listener {
        @Override
        public void put(NamespacedName name, ObjectNode role) {
            known.put(name, role);
        }

        @Override
        public void remove(NamespacedName name) {
            known.remove(name);
        }

        @Override
        public void synced() {
            known.forEach((name, role) -> {
                JsonNode selectors = role.path("aggregationRule").path("clusterRoleSelectors");
                if (!selectors.isEmpty()) {
                    ArrayNode rules = rules(name, selectors);
                    JsonNode present = role.path("rules");
                    boolean bothEmpty = rules.isEmpty() && present.isEmpty();
                    if (!bothEmpty && !rules.equals(present)) {
                        write(name, ObjectMeta.of(role).uid(), rules);
                    }
                }
            });
        }

        private ArrayNode rules(NamespacedName name, JsonNode selectors) {
            Set<JsonNode> rules = new LinkedHashSet<>();
            for (JsonNode written : selectors) {
                LabelSelector selector = LabelSelector.parse(LabelSelectorText.of(written));
                known.forEach((other, role) -> {
                    if (!other.equals(name) && selector.matches(role)) {
                        role.path("rules").forEach(rules::add);
                    }
                });
            }
            return JsonNodeFactory.instance.arrayNode().addAll(rules);
        }

        /// The uid keeps the apply from creating a role that was deleted meanwhile.
        private void write(NamespacedName name, String uid, ArrayNode rules) {
            ObjectNode role =
                    rules.objectNode()
                            .put("apiVersion", RbacResources.GROUP + "/v1")
                            .put("kind", "ClusterRole");
            role.putObject("metadata").put("name", name.name()).put("uid", uid);
            role.set("rules", rules.deepCopy());
            var options =
                    new WriteOptions(
                            false,
                            "clusterrole-aggregation-controller",
                            FieldValidation.WARN,
                            true);
            try {
                var _ = roles.apply(RequestContext.GATEWAY, name, "", role, options);
            } catch (ApiException failure) {
                if (!failure.is(StatusReason.CONFLICT)) {
                    throw failure;
                }
            }
        }
    }
}
