package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.meta.GroupResource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The stores of custom kinds. Each stays open until the gateway stops, even if its definition is
/// deleted. So their number is bounded by the number of names that were defined while it ran.
///
/// Threads: any.
final class CustomResourceStores {
    private static final String DEFINITIONS =
            "/registry/apiextensions.k8s.io/customresourcedefinitions/";

    private final ObjectStores stores;
    private final Map<Key, ObjectStore> open = new ConcurrentHashMap<>();
    private final Map<GroupResource, List<SelectableField>> selectable = new ConcurrentHashMap<>();

    /// The key of an open store: a name may be defined again with another kind.
    private record Key(GroupResource resource, String kind) {}

    CustomResourceStores(ObjectStores stores) {
        this.stores = stores;
    }

    /// The store of a kind, opened on first use.
    ///
    /// @param strategy of the stored version
    ObjectStore of(ResourceStrategy strategy) {
        GroupResource resource = strategy.definition().resource().groupResource();
        return open.computeIfAbsent(
                new Key(resource, strategy.definition().kind().kind()),
                _ ->
                        stores.open(
                                new StoredType(
                                                resource,
                                                strategy.definition().kind(),
                                                strategy.keyPrefix(),
                                                CustomResourceStores::text,
                                                DEFINITIONS + resource)
                                        .withFieldLabels(() -> labels(resource))));
    }

    /// @param fields selectable fields of all versions, from now on
    void setSelectable(GroupResource resource, List<SelectableField> fields) {
        selectable.put(resource, List.copyOf(fields));
    }

    private List<String> labels(GroupResource resource) {
        return selectable.getOrDefault(resource, List.of()).stream()
                .map(SelectableField::label)
                .toList();
    }

    /// Does not depend on the definition, because objects remember the values.
    private static String text(ObjectNode object, String label) {
        return SelectableField.path(label).text().apply(object);
    }
}
