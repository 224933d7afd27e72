package io.leme.gateway.authz.rbac;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.BuiltInRules;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/// The built-in kinds in memory, and what roles and bindings among them allow.
final class Cluster implements AutoCloseable {
    private static final KindSchemas SCHEMAS = new KindSchemas(ProtobufSchemas.load());
    private static final Map<String, GroupVersionResource> KINDS =
            Map.of(
                    "ClusterRole", RbacResources.CLUSTER_ROLES,
                    "Role", RbacResources.ROLES,
                    "ClusterRoleBinding", RbacResources.CLUSTER_BINDINGS,
                    "RoleBinding", RbacResources.BINDINGS);

    private final RbacAuthorizer granted = new RbacAuthorizer();
    private final Authorizer authorizer = Authorizer.anyOf(List.of(new BuiltInRules(), granted));
    private final ResourceCatalog catalog;

    /// The names of objects whose updates admission refuses.
    final Set<String> refused = ConcurrentHashMap.newKeySet();

    Cluster() {
        var keys = new HeapKeySpace();
        var served = new AtomicReference<>(new ResourceCatalog(List.of()));
        var lookup = new CatalogLookup(served::get);
        catalog =
                BuiltInKinds.catalog(
                        new ResourceDependencies(
                                SCHEMAS,
                                new AdmissionChain(
                                        List.of(
                                                new EscalationCheck(authorizer, lookup),
                                                new Refusals())),
                                InstantSource.fixed(Instant.parse("2026-12-20T00:00:00Z")),
                                new Random(7)),
                        type -> new KeyObjectStore(keys, type, System::nanoTime));
        served.set(catalog);
        new SystemObjectsBootstrap(catalog).run();
        granted.follow(catalog);
    }

    @Override
    public void close() {
        granted.close();
    }

    ResourceCatalog catalog() {
        return catalog;
    }

    RbacAuthorizer granted() {
        return granted;
    }

    /// Creates a role or binding as the administrator.
    ///
    /// @param json in single quotes, without its `apiVersion`
    void create(String json) {
        create(User.GATEWAY, json);
    }

    void create(User requester, String json) {
        ObjectNode object = tree(json);
        object.put("apiVersion", RbacResources.GROUP + "/v1");
        resource(object.path("kind").asText())
                .create(
                        new RequestContext(requester, _ -> {}),
                        object.path("metadata").path("namespace").asText(""),
                        object,
                        WriteOptions.DEFAULT);
    }

    ObjectNode get(String kind, String name) {
        return resource(kind).get(new NamespacedName("", name), "").tree();
    }

    /// Has the administrator put a field of a cluster-wide role or binding.
    void set(String kind, String name, String pointer, String json) {
        GatewayWrites.edit(
                resource(kind),
                new NamespacedName("", name),
                "",
                changed -> {
                    int slash = pointer.lastIndexOf('/');
                    ((ObjectNode) changed.at(pointer.substring(0, slash)))
                            .set(pointer.substring(slash + 1), tree(json).path("value"));
                });
    }

    /// Sets fields at the top of a cluster-wide role or binding, and in its metadata.
    void merge(User requester, String kind, String name, String json) {
        resource(kind)
                .patch(
                        new RequestContext(requester, _ -> {}),
                        new NamespacedName("", name),
                        "",
                        current -> {
                            ObjectNode changed = current.deepCopy();
                            ObjectNode fields = tree(json);
                            changed.withObject("/metadata").setAll(fields.withObject("/metadata"));
                            return changed.setAll(fields.<ObjectNode>without("metadata"));
                        },
                        WriteOptions.DEFAULT);
    }

    void delete(String kind, NamespacedName name) {
        GatewayWrites.delete(resource(kind), name);
    }

    /// @param resource of the core group
    boolean may(User user, String verb, String resource, String namespace) {
        return decide(user, verb, resource, namespace) instanceof Decision.Allowed;
    }

    Decision decide(User user, String verb, String resource, String namespace) {
        return granted.decide(user, new Action.OnResource(verb, "", resource, "", namespace, ""));
    }

    Resource resource(String kind) {
        return catalog.find(KINDS.get(kind)).orElseThrow();
    }

    private final class Refusals implements AdmissionPlugin {
        @Override
        public void validate(AdmissionRequest request) {
            if (request.oldObject() != null && refused.contains(request.name())) {
                throw ApiErrors.internal("the webhook is down");
            }
        }
    }
}
