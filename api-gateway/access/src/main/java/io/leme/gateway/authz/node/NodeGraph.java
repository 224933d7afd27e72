package io.leme.gateway.authz.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// Which nodes use which objects. It finds the edges for each decision among the cached or indexed
/// pods of the node.
///
/// Threads: any, but no event loop.
///
/// @param lastUsers the pod that has last shown a use, because open watches ask again and again
record NodeGraph(ResourceCatalog catalog, Map<Use, PodVersion> lastUsers) {
    static final String NODES = "nodes";

    private static final String PODS = "pods";
    private static final String CLAIMS = "persistentvolumeclaims";
    private static final String VOLUMES = "persistentvolumes";
    private static final ReadVersion CACHED = new ReadVersion.Any();
    private static final int MAX_LAST_USERS = 32_768;

    /// The API groups of the kinds whose objects name their node.
    private static final Map<String, String> ASSIGNED =
            Map.of(
                    PODS,
                    "",
                    "volumeattachments",
                    "storage.k8s.io",
                    "resourceslices",
                    "resource.k8s.io",
                    "podcertificaterequests",
                    "certificates.k8s.io");

    /// An object, which need not exist.
    record Vertex(String resource, String namespace, String name) {
        static Vertex node(String name) {
            return new Vertex(NODES, "", name);
        }
    }

    /// The edges that follow from an object: one from the object itself to its user, and one from
    /// each object that it names.
    ///
    /// @param user a node or a persistent volume claim
    record Use(Vertex user, Set<Vertex> named) {
        Use {
            named = Set.copyOf(named);
        }
    }

    record PodVersion(NamespacedName name, long resourceVersion) {}

    NodeGraph(ResourceCatalog catalog) {
        this(catalog, new ConcurrentHashMap<>());
    }

    /// Whether the node uses the object, directly or through a claim.
    ///
    /// @throws ApiException if that can't be told now
    boolean uses(String node, Vertex object) {
        String group = ASSIGNED.get(object.resource());
        if (group != null) {
            return find(group, object)
                    .flatMap(NodeEdges::ofAssigned)
                    .filter(use -> use.user().name().equals(node))
                    .isPresent();
        }
        if (object.resource().equals(VOLUMES)) {
            return find("", object)
                    .flatMap(NodeEdges::ofPersistentVolume)
                    .filter(use -> uses(node, use.user()))
                    .isPresent();
        }
        var unreadable = new AtomicBoolean();
        boolean used =
                (!object.namespace().isEmpty() && isNamedByPod(node, object, unreadable))
                        || (object.resource().equals("secrets")
                                && isSecretOfVolume(node, object, unreadable));
        if (!used && unreadable.get()) {
            throw ApiErrors.serviceUnavailable("a pod or a volume can't be read");
        }
        return used;
    }

    /// Parses no pod while the one that has last named the object is unchanged.
    private boolean isNamedByPod(String node, Vertex object, AtomicBoolean unreadable) {
        var use = new Use(Vertex.node(node), Set.of(object));
        Optional<PodVersion> user =
                Optional.ofNullable(lastUsers.remove(use)).filter(this::isCurrent);
        if (user.isEmpty()) {
            user =
                    pods(node, object.namespace(), unreadable)
                            .filter(pod -> named(pod).anyMatch(object::equals))
                            .findFirst()
                            .map(pod -> new PodVersion(pod.name(), pod.resourceVersion()));
        }
        if (lastUsers.size() >= MAX_LAST_USERS) {
            lastUsers.clear();
        }
        user.ifPresent(pod -> lastUsers.put(use, pod));
        return user.isPresent();
    }

    private boolean isCurrent(PodVersion pod) {
        return store("", PODS)
                .flatMap(each -> each.get(pod.name(), CACHED))
                .filter(found -> found.resourceVersion() == pod.resourceVersion())
                .isPresent();
    }

    private boolean isSecretOfVolume(String node, Vertex secret, AtomicBoolean unreadable) {
        return pods(node, "", unreadable)
                .flatMap(NodeGraph::named)
                .filter(each -> each.resource().equals(CLAIMS))
                .distinct()
                .map(claim -> ObjectReference.claim(claim.namespace(), claim.name()))
                .flatMap(claim ->
                        list(VOLUMES, SelectionPredicate.EVERYTHING.with(claim), unreadable))
                .flatMap(volume -> NodeEdges.ofPersistentVolume(volume.view()).stream())
                .anyMatch(use -> use.named().contains(secret));
    }

    /// @param namespace empty for all
    private Stream<ApiObject> pods(String node, String namespace, AtomicBoolean unreadable) {
        var onNode = new FieldSelector(List.of(new FieldRequirement("spec.nodeName", true, node)));
        var pods =
                new SelectionPredicate(
                        namespace, Optional.empty(), LabelSelector.EVERYTHING, onNode);
        return list(PODS, pods, unreadable);
    }

    private static Stream<Vertex> named(ApiObject pod) {
        return NodeEdges.ofPod(pod.name().namespace(), pod.view()).stream()
                .flatMap(use -> use.named().stream());
    }

    private Optional<JsonNode> find(String group, Vertex object) {
        var name = new NamespacedName(object.namespace(), object.name());
        return store(group, object.resource())
                .flatMap(each -> each.get(name, CACHED))
                .map(ApiObject::view);
    }

    /// @param unreadable is set by a value that is left out, because it can't be read
    private Stream<ApiObject> list(
            String resource, SelectionPredicate selection, AtomicBoolean unreadable) {
        return store("", resource).stream()
                .flatMap(each ->
                        each.listInPages(selection.with(OnUnreadable.REPORT), CACHED).stream())
                .filter(each -> {
                    unreadable.compareAndSet(false, each.readError() != null);
                    return each.readError() == null;
                });
    }

    /// A kind that is not served has no objects.
    private Optional<ObjectStore> store(String group, String resource) {
        return catalog.find(new GroupVersionResource(group, "v1", resource)).map(Resource::stored);
    }
}
