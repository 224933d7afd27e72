package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.LabelSelectorText;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fills the rules of cluster roles with an `aggregationRule`, like the cluster role aggregation
/// controller: they are the rules of all cluster roles whose labels it selects.
///
/// Threads: one thread watches the cluster roles and writes the changes; another repeats refused
/// writes. Several gateways, or a controller manager, compute the same rules, so they don't
/// conflict.
public final class ClusterRoleAggregator implements AutoCloseable {
    private static final RequestContext CONTEXT =
            RequestContext.GATEWAY.by("clusterrole-aggregation-controller");
    private static final Logger LOG = LoggerFactory.getLogger(ClusterRoleAggregator.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    /// Failures that are not about one role. The informer repeats its round after them.
    private static final List<StatusReason> OF_STORE =
            List.of(
                    StatusReason.SERVER_TIMEOUT,
                    StatusReason.SERVICE_UNAVAILABLE,
                    StatusReason.TIMEOUT,
                    StatusReason.TOO_MANY_REQUESTS);

    private final Aggregation aggregation;
    private final ResourceInformer informer;

    /// @param longestPause before a write that admission or validation has refused is tried again
    ClusterRoleAggregator(Resource roles, Duration longestPause) {
        this.aggregation = new Aggregation(roles, ExponentialBackoff.upTo(longestPause));
        this.informer = ResourceInformer.start(roles, aggregation);
    }

    public static ClusterRoleAggregator start(ResourceCatalog catalog) {
        return new ClusterRoleAggregator(
                catalog.find(RbacResources.CLUSTER_ROLES).orElseThrow(), LONGEST_PAUSE);
    }

    /// Waits until all stored aggregated roles have their current rules, or were refused them.
    ///
    /// @throws ApiException when the store can't be reached
    void awaitCurrent() throws InterruptedException {
        informer.awaitCurrent();
    }

    @Override
    public void close() {
        informer.close();
        aggregation.refused.close();
    }

    private static final class Aggregation implements ResourceInformer.Listener {
        private final Resource roles;
        private final ExponentialBackoff backoff;
        private final WorkQueue<NamespacedName> refused;

        /// All cluster roles, in the order in which their rules are added.
        private final Map<NamespacedName, ObjectNode> known = new TreeMap<>();

        Aggregation(Resource roles, ExponentialBackoff backoff) {
            this.roles = roles;
            this.backoff = backoff;
            this.refused =
                    new WorkQueue<>(
                            QueueThreads.virtual("aggregated-roles"), 1, backoff, this::retry);
        }

        @Override
        public synchronized void put(NamespacedName name, ObjectNode role) {
            known.put(name, role);
        }

        @Override
        public synchronized void remove(NamespacedName name) {
            known.remove(name);
        }

        /// A role that is refused holds up neither the others, from which rules may have to be
        /// withdrawn, nor the start of the gateway.
        @Override
        public synchronized void synced() {
            known.forEach((name, role) -> {
                try {
                    update(name, role);
                } catch (ApiException failure) {
                    if (OF_STORE.stream().anyMatch(failure::is)) {
                        throw failure;
                    }
                    LOG.warn(
                            "Can't update the aggregated cluster role {}, will retry: {}",
                            name.name(),
                            failure.status().message());
                    refused.addAfter(name, backoff.first());
                }
            });
        }

        private synchronized boolean retry(NamespacedName name) {
            Optional.ofNullable(known.get(name)).ifPresent(role -> update(name, role));
            return true;
        }

        private void update(NamespacedName name, ObjectNode role) {
            JsonNode selectors = role.at("/aggregationRule/clusterRoleSelectors");
            if (selectors.isEmpty()) {
                return;
            }
            ArrayNode rules = rules(name, selectors);
            JsonNode present = role.path("rules");
            boolean bothEmpty = rules.isEmpty() && present.isEmpty();
            if (!bothEmpty && !rules.equals(present)) {
                write(name, ObjectMeta.of(role), rules);
            }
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

        /// The uid keeps the apply from creating a role that was deleted meanwhile, and the version
        /// keeps a gateway that lags from bringing back rules that another has withdrawn.
        private void write(NamespacedName name, ObjectMeta seen, ArrayNode rules) {
            ObjectNode role =
                    rules.objectNode()
                            .put("apiVersion", RbacResources.GROUP + "/v1")
                            .put("kind", "ClusterRole");
            role.putObject("metadata")
                    .put("name", name.name())
                    .put("uid", seen.uid())
                    .put("resourceVersion", seen.resourceVersion());
            role.set("rules", rules.deepCopy());
            var options =
                    new WriteOptions(
                            false,
                            "clusterrole-aggregation-controller",
                            FieldValidation.WARN,
                            true);
            try {
                var _ = roles.apply(CONTEXT, name, "", role, options);
            } catch (ApiException failure) {
                failure.throwUnless(StatusReason.CONFLICT);
            }
        }
    }
}
