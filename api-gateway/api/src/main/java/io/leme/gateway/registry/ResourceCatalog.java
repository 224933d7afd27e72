package io.leme.gateway.registry;

import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// All served resources, in the order of discovery.
///
/// Immutable: a change of the served kinds makes a new catalog. It has few *fixed* resources and
/// may have thousands of *custom* ones. Those are in a sorted list, so that a change copies only
/// references. A fixed resource hides a custom one with the same path.
public final class ResourceCatalog {
    private final Map<GroupVersionResource, Resource> fixed;
    private final Map<String, List<Resource>> fixedByGroup;

    /// These are sorted by group and plural.
    private final List<Resource> custom;

    private final Comparator<Resource> order;

    /// This is made on first use. Racing threads make equal lists.
    private volatile @Nullable List<Resource> all;

    /// Makes a catalog of fixed resources. Custom ones will follow them.
    public ResourceCatalog(List<? extends Resource> resources) {
        this(resources, List.of(), (_, _) -> 0);
    }

    private ResourceCatalog(
            List<? extends Resource> resources, List<Resource> custom, Comparator<Resource> order) {
        this.fixed = new LinkedHashMap<>();
        this.fixedByGroup = new HashMap<>();
        this.custom = custom;
        this.order = order;
        for (Resource each : resources) {
            if (fixed.put(path(each), each) != null) {
                throw new IllegalArgumentException("served twice: " + path(each));
            }
            fixedByGroup.computeIfAbsent(path(each).group(), _ -> new ArrayList<>()).add(each);
        }
    }

    /// Replaces the fixed resources.
    ///
    /// @param discoveryOrder sorts [#all]; among equals, fixed resources come first
    public ResourceCatalog withFixed(
            List<Resource> resources, Comparator<Resource> discoveryOrder) {
        return new ResourceCatalog(resources, custom, discoveryOrder);
    }

    /// Replaces the custom resources of one name.
    ///
    /// @param versions the preferred one first; empty to remove them
    public ResourceCatalog withCustom(GroupResource name, List<Resource> versions) {
        List<Resource> changed = new ArrayList<>(custom);
        List<Resource> replaced =
                slice(changed, each -> compare(each, name.group(), name.resource()));
        replaced.clear();
        replaced.addAll(versions);
        return new ResourceCatalog(fixed(), changed, order);
    }

    public ResourceCatalog only(Predicate<GroupVersionResource> wanted) {
        Predicate<Resource> kept = each -> wanted.test(path(each));
        return new ResourceCatalog(
                fixed.values().stream().filter(kept).toList(),
                custom.stream().filter(kept).toList(),
                order);
    }

    public Optional<Resource> find(GroupVersionResource resource) {
        Resource known = fixed.get(resource);
        if (known != null) {
            return Optional.of(known);
        }
        for (Resource version : customVersions(resource.group(), resource.resource())) {
            if (path(version).equals(resource)) {
                return Optional.of(version);
            }
        }
        return Optional.empty();
    }

    public List<Resource> fixed() {
        return List.copyOf(fixed.values());
    }

    public List<Resource> all() {
        List<Resource> known = all;
        if (known == null) {
            known = joined(fixed(), custom).sorted(order).toList();
            all = known;
        }
        return known;
    }

    /// The resources of one group and version; empty when it is not served.
    public List<Resource> of(GroupVersion groupVersion) {
        return in(groupVersion).toList();
    }

    public boolean serves(GroupVersion groupVersion) {
        return in(groupVersion).findAny().isPresent();
    }

    /// Returns the served versions of a resource, the preferred one first.
    public List<Resource> versionsOf(GroupResource name) {
        return joined(
                        fixedByGroup.getOrDefault(name.group(), List.of()),
                        customVersions(name.group(), name.resource()))
                .filter(each -> path(each).resource().equals(name.resource()))
                .toList();
    }

    /// Returns the served versions of a group, the preferred one first.
    public List<GroupVersion> versionsOfGroup(String group) {
        return inGroup(group)
                .sorted(order)
                .map(each -> path(each).groupVersion())
                .distinct()
                .toList();
    }

    /// In the order of the resources.
    public Set<GroupVersion> groupVersions() {
        Set<GroupVersion> groupVersions = new LinkedHashSet<>();
        all().forEach(each -> groupVersions.add(path(each).groupVersion()));
        return groupVersions;
    }

    /// Returns the paths of the resources that were added, replaced or removed since another
    /// catalog.
    @SuppressWarnings("ReferenceEquality") // An unchanged resource is the same instance.
    public Set<GroupVersionResource> changedSince(ResourceCatalog older) {
        int common = Math.min(custom.size(), older.custom.size());
        int head = 0;
        while (head < common && custom.get(head) == older.custom.get(head)) {
            head++;
        }
        int end = custom.size();
        int olderEnd = older.custom.size();
        while (Math.min(end, olderEnd) > head
                && custom.get(end - 1) == older.custom.get(olderEnd - 1)) {
            end--;
            olderEnd--;
        }
        Set<Resource> inOne = Collections.newSetFromMap(new IdentityHashMap<>());
        Stream.of(
                        fixed(),
                        older.fixed(),
                        custom.subList(head, end),
                        older.custom.subList(head, olderEnd))
                .flatMap(List::stream)
                .forEach(each -> {
                    if (!inOne.add(each)) {
                        inOne.remove(each);
                    }
                });
        return inOne.stream().map(ResourceCatalog::path).collect(Collectors.toSet());
    }

    private Stream<Resource> in(GroupVersion groupVersion) {
        return inGroup(groupVersion.group())
                .filter(each -> path(each).version().equals(groupVersion.version()));
    }

    private Stream<Resource> inGroup(String group) {
        return joined(
                fixedByGroup.getOrDefault(group, List.of()),
                slice(custom, each -> each.group().compareTo(group)));
    }

    private Stream<Resource> joined(List<Resource> ofFixed, List<Resource> ofCustom) {
        return Stream.concat(
                ofFixed.stream(), ofCustom.stream().filter(each -> !fixed.containsKey(path(each))));
    }

    private List<Resource> customVersions(String group, String plural) {
        return slice(custom, each -> compare(each, group, plural));
    }

    private static int compare(GroupVersionResource path, String group, String plural) {
        int byGroup = path.group().compareTo(group);
        return byGroup == 0 ? path.resource().compareTo(plural) : byGroup;
    }

    /// Returns a view of the resources for which a comparison gives 0.
    private static List<Resource> slice(
            List<Resource> sorted, ToIntFunction<GroupVersionResource> comparison) {
        return sorted.subList(countBelow(sorted, comparison, 0), countBelow(sorted, comparison, 1));
    }

    private static int countBelow(
            List<Resource> sorted, ToIntFunction<GroupVersionResource> comparison, int bound) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (comparison.applyAsInt(path(sorted.get(middle))) < bound) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static GroupVersionResource path(Resource resource) {
        return resource.definition().resource();
    }
}
