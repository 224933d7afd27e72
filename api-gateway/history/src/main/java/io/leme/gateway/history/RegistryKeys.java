package io.leme.gateway.history;

import io.leme.gateway.registry.ObjectForm;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Maps the keys of the store to resources and object names.
///
/// Those are the keys of the served resources, and those of the form
/// `GROUP/PLURAL/[NAMESPACE/]NAME` that a deleted CustomResourceDefinition has left in the history.
final class RegistryKeys {
    private static final String STANDARD_ROOT = "/registry";

    /// Built-in groups whose keys look like those of custom kinds.
    private static final Set<String> EXTENSIONS =
            Set.of("apiextensions.k8s.io", "apiregistration.k8s.io");

    private final HistorySources sources;
    private final String root;
    private final SortedMap<String, Prefix> prefixes = new TreeMap<>();

    /// The keys of one served resource.
    ///
    /// @param key ends with a slash
    /// @param resource in the group in which it is stored
    /// @param groups all in which it is served; events have two
    record Prefix(String key, GroupResource resource, boolean namespaced, Set<String> groups) {}

    RegistryKeys(HistorySources sources) {
        this.sources = sources;
        this.root = sources.root() + "/";
        for (Resource each : sources.catalog().get().all()) {
            each.form().ifPresent(form -> add(each.definition(), form));
        }
    }

    private void add(ResourceDefinition definition, ObjectForm form) {
        var stored = new GroupResource(form.storedKind().group(), definition.resource().resource());
        prefixes.computeIfAbsent(
                        sources.root() + form.storageKey().substring(STANDARD_ROOT.length()),
                        key -> new Prefix(key, stored, definition.namespaced(), new HashSet<>()))
                .groups()
                .add(definition.resource().group());
    }

    /// The prefix of all keys, with its slash.
    String root() {
        return root;
    }

    /// In the order of keys.
    Collection<Prefix> prefixes() {
        return prefixes.values();
    }

    /// Empty for a key that is no object, or is left over from a resource that is in another store.
    Optional<ObjectKey> parse(String key) {
        int first = key.indexOf('/', root.length());
        if (!key.startsWith(root) || first < 0) {
            return Optional.empty();
        }
        int second = key.indexOf('/', first + 1);
        Prefix served = prefixes.get(key.substring(0, first + 1));
        if (served == null && second >= 0) {
            served = prefixes.get(key.substring(0, second + 1));
        }
        Optional<ObjectKey> parsed =
                served == null ? ofGoneKind(key, first, second) : ofServed(key, served);
        return parsed.filter(each -> sources.inMainStore().test(each.resource()));
    }

    private static Optional<ObjectKey> ofServed(String key, Prefix prefix) {
        return name(key.substring(prefix.key().length()))
                .filter(name -> name.namespace().isEmpty() != prefix.namespaced())
                .map(name -> new ObjectKey(key, prefix.resource(), name, true));
    }

    /// @param first the index of the slash after the group
    /// @param second that of the slash after the plural
    private Optional<ObjectKey> ofGoneKind(String key, int first, int second) {
        String group = key.substring(root.length(), first);
        if (second < 0 || !isCustomGroup(group)) {
            return Optional.empty();
        }
        var resource = new GroupResource(group, key.substring(first + 1, second));
        return name(key.substring(second + 1))
                .map(name -> new ObjectKey(key, resource, name, false));
    }

    static boolean isCustomGroup(String group) {
        return group.contains(".") && !EXTENSIONS.contains(group);
    }

    private static Optional<NamespacedName> name(String path) {
        List<String> parts = List.of(path.split("/", -1));
        return parts.size() > 2 || parts.contains("")
                ? Optional.empty()
                : Optional.of(
                        new NamespacedName(
                                parts.size() == 2 ? parts.getFirst() : "", parts.getLast()));
    }

    /// The key of an object.
    ///
    /// @param served false for a custom kind that is gone
    record ObjectKey(String key, GroupResource resource, NamespacedName name, boolean served) {}
}
