package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.ReadErrors;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the default roles and bindings of Kubernetes after the start, like the hook
/// `rbac/bootstrap-roles` of kube-apiserver. Existing ones are completed by [RoleReconciliation].
/// The gateway is not ready before these roles are in effect.
///
/// Threads: its own thread runs until everything is created. Several gateways may do this at once.
public final class BootstrapRoles implements AutoCloseable {
    private static final RequestContext CONTEXT = RequestContext.GATEWAY.by("rbac-bootstrap");
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapRoles.class);
    private static final ExponentialBackoff BACKOFF =
            new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /// Roles come before the bindings that refer to them.
    private static final List<GroupVersionResource> KINDS =
            List.of(
                    RbacResources.CLUSTER_ROLES,
                    RbacResources.ROLES,
                    RbacResources.CLUSTER_BINDINGS,
                    RbacResources.BINDINGS);

    private final ResourceCatalog catalog;
    private final RbacAuthorizer granted;
    private final Optional<ClusterRoleAggregator> aggregation;
    private final NodeBinding nodes;
    private final Features features;
    private final CountDownLatch done = new CountDownLatch(1);
    private final WorkQueue<String> queue;

    private BootstrapRoles(
            ResourceCatalog catalog,
            RbacAuthorizer granted,
            Optional<ClusterRoleAggregator> aggregation,
            NodeBinding nodes,
            Features features) {
        this.nodes = nodes;
        this.features = features;
        this.catalog = catalog;
        this.granted = granted;
        this.aggregation = aggregation;
        this.queue =
                new WorkQueue<>(
                        QueueThreads.virtual("standard-roles"), 1, BACKOFF, _ -> createAndAwait());
    }

    /// Starts the creation and returns at once.
    ///
    /// @param granted authorizer that uses the roles
    /// @param aggregation fills aggregated roles, if this gateway runs that controller
    public static BootstrapRoles start(
            ResourceCatalog catalog,
            RbacAuthorizer granted,
            Optional<ClusterRoleAggregator> aggregation,
            NodeBinding nodes,
            Features features) {
        BootstrapRoles roles = new BootstrapRoles(catalog, granted, aggregation, nodes, features);
        roles.queue.add("roles and bindings");
        return roles;
    }

    /// Whether the roles exist and are in effect.
    public boolean isDone() {
        return done.getCount() == 0;
    }

    /// Waits until the roles exist and are in effect.
    public void awaitDone() throws InterruptedException {
        done.await();
    }

    @Override
    public void close() {
        queue.close();
    }

    private boolean createAndAwait() throws InterruptedException {
        createAll(catalog, features);
        try {
            nodes.reconcile(catalog);
        } catch (ApiException failure) {
            // An unreadable binding grants nothing, and must not hold up the start.
            if (!ReadErrors.isCauseOf(failure)) {
                throw failure;
            }
        }
        if (aggregation.isPresent()) {
            aggregation.get().awaitCurrent();
        }
        granted.awaitCurrent();
        done.countDown();
        return true;
    }

    /// @throws ApiException when the store can't be reached
    static void createAll(ResourceCatalog catalog, Features features) {
        List<ObjectNode> standard = BootstrapRole.load(features);
        for (GroupVersionResource kind : KINDS) {
            Resource resource = catalog.find(kind).orElseThrow();
            String name = resource.definition().kind().kind();
            Map<NamespacedName, ApiObject> present =
                    resource.listReadable("", ListOptions.ALL).items().stream()
                            .collect(Collectors.toMap(ApiObject::name, Function.identity()));
            runConcurrently(
                    standard.stream()
                            .filter(each -> each.path("kind").asText().equals(name))
                            .<Runnable>map(each -> () -> createOrComplete(resource, present, each))
                            .toList());
        }
    }

    /// Runs all writes concurrently, because the store commits concurrent writes as one batch, in
    /// about the time of a single write.
    private static void runConcurrently(List<Runnable> writes) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletableFuture.allOf(
                            writes.stream()
                                    .map(write -> CompletableFuture.runAsync(write, threads))
                                    .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ApiException failure ? failure : e;
        }
    }

    private static void createOrComplete(
            Resource resource, Map<NamespacedName, ApiObject> present, ObjectNode expected) {
        NamespacedName name = NamespacedName.of(ObjectMeta.of(expected));
        ApiObject existing = present.get(name);
        if (existing == null) {
            create(resource, name.namespace(), expected);
            return;
        }
        var reconciliation = new RoleReconciliation(existing.tree(), expected);
        if (reconciliation.needsReplacement()) {
            replace(resource, existing, expected);
        } else if (!reconciliation.completed().equals(existing.tree())) {
            var _ =
                    resource.patch(
                            CONTEXT,
                            name,
                            "",
                            current -> new RoleReconciliation(current, expected).completed(),
                            WriteOptions.DEFAULT);
        }
    }

    /// The role of a binding can't be updated. If another gateway is faster, the deletion fails,
    /// and the next attempt finds the new binding.
    private static void replace(Resource bindings, ApiObject existing, ObjectNode expected) {
        var _ =
                bindings.delete(
                        CONTEXT,
                        existing.name(),
                        ApiDeleteOptions.DEFAULT.at(existing.resourceVersion()));
        create(bindings, existing.name().namespace(), expected);
        LOG.info(
                "Replaced the standard binding {}, which referred to another role.",
                existing.name());
    }

    private static void create(Resource resource, String namespace, ObjectNode expected) {
        try {
            var _ = resource.create(CONTEXT, namespace, expected, WriteOptions.DEFAULT);
        } catch (ApiException failure) {
            if (ReadErrors.isCauseOf(failure)) {
                // It grants nothing, and must not keep the other roles from being made.
                LOG.warn(
                        "A standard role or binding stays unreadable: {}",
                        failure.status().message());
            } else {
                failure.throwUnless(StatusReason.ALREADY_EXISTS);
            }
        }
    }
}
