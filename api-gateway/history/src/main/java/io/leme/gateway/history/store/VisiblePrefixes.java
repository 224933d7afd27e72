package io.leme.gateway.history.store;

import io.leme.common.top.SpaceUsage;
import io.leme.common.top.Traffic;
import io.leme.gateway.registry.ObjectForm;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Decides which rows the caller of one request sees.
///
/// A prefix within the keys of one resource needs the permission to list that resource, in the
/// namespace that the prefix names or else in all. Any other prefix needs the permission to list
/// every resource. Totals are shown if the requested prefix and all rows are visible.
///
/// Threads: that of the request.
final class VisiblePrefixes {
    private static final String STANDARD_ROOT = "/registry/";
    private static final GroupResource EVERY_RESOURCE = new GroupResource("*", "*");

    private static final GroupVersionResource NAMESPACES =
            new GroupVersionResource("", "v1", "namespaces");

    private final String root;
    private final ResourceCatalog catalog;
    private final BiPredicate<GroupResource, String> mayList;

    /// By the prefix of their keys after the root. Events are served in two groups.
    private final Map<String, List<ResourceDefinition>> resources = new HashMap<>();

    /// @param root the prefix of all keys, with its slash
    /// @param mayList is asked with a namespace, or with an empty one for all
    VisiblePrefixes(
            String root, ResourceCatalog catalog, BiPredicate<GroupResource, String> mayList) {
        this.root = root;
        this.catalog = catalog;
        this.mayList = mayList;
        for (Resource each : catalog.all()) {
            each.form()
                    .ifPresent(form ->
                            resources
                                    .computeIfAbsent(belowRoot(form), _ -> new ArrayList<>())
                                    .add(each.definition()));
        }
    }

    /// The prefix of the keys of a resource, without the root: `pods/` or `GROUP/PLURAL/`.
    static String belowRoot(ObjectForm form) {
        return form.storageKey().substring(STANDARD_ROOT.length());
    }

    Traffic of(Traffic traffic, String requested) {
        return traffic.map(ranking -> {
            boolean whole =
                    isVisible(requested)
                            && ranking.prefixes().keySet().stream().allMatch(this::isVisible)
                            && ranking.pairs().keySet().stream()
                                    .allMatch(pair -> isVisible(pair.prefix()));
            return whole ? ranking : ranking.restrictedTo(this::isVisible);
        });
    }

    /// Keys that are gone, or were scanned before their namespace was created, may have belonged to
    /// an earlier namespace of the same name, and so to another tenant. Their rows need the
    /// permission for all namespaces.
    SpaceUsage of(SpaceUsage usage, String requested) {
        Predicate<String> visible =
                prefix ->
                        isVisible(
                                prefix,
                                namespace ->
                                        Objects.requireNonNull(usage.prefixes().get(prefix)).keys()
                                                        > 0
                                                && existedAt(namespace, usage.time()));
        return isVisible(requested) && usage.prefixes().keySet().stream().allMatch(visible)
                ? usage
                : usage.restrictedTo(visible);
    }

    private boolean existedAt(String namespace, Instant time) {
        return catalog.find(NAMESPACES)
                .flatMap(all -> all.find(new NamespacedName("", namespace), "0"))
                .flatMap(found -> ObjectMeta.of(found.tree()).creationTimestamp())
                .filter(created -> !created.isAfter(time))
                .isPresent();
    }

    private boolean isVisible(String prefix) {
        return isVisible(prefix, _ -> true);
    }

    /// @param suffices whether the permission within a namespace is enough
    private boolean isVisible(String prefix, Predicate<String> suffices) {
        if (!prefix.startsWith(root)) {
            return false;
        }
        String path = prefix.substring(root.length());
        for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
            List<ResourceDefinition> served = resources.get(path.substring(0, end + 1));
            if (served != null) {
                int slash = path.indexOf('/', end + 1);
                String namespace = slash >= 0 ? path.substring(end + 1, slash) : "";
                return served.stream().anyMatch(each -> isListable(each, namespace, suffices));
            }
        }
        return mayList.test(EVERY_RESOURCE, "");
    }

    private boolean isListable(
            ResourceDefinition definition, String namespace, Predicate<String> suffices) {
        GroupResource resource = definition.resource().groupResource();
        return mayList.test(resource, "")
                || (definition.namespaced()
                        && !namespace.isEmpty()
                        && mayList.test(resource, namespace)
                        && suffices.test(namespace));
    }
}
