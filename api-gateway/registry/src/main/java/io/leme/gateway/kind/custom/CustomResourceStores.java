package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The stores of custom kinds. Each stays open until its definition is deleted.
///
/// Threads: any.
final class CustomResourceStores {
    private static final String DEFINITIONS =
            "/registry/apiextensions.k8s.io/customresourcedefinitions/";

    private final ObjectStores stores;

    /// The open stores by the names of the present definitions.
    private final Map<String, Map<Key, Opened>> open = new HashMap<>();

    private final Map<GroupResource, List<SelectableField>> selectable = new ConcurrentHashMap<>();

    /// The key of an open store: a name may be defined again with another kind.
    private record Key(GroupResource resource, String kind) {}

    private record Opened(StoredType type, ObjectStore store) {}

    CustomResourceStores(ObjectStores stores) {
        this.stores = stores;
    }

    /// Lets the stores of a definition be opened from now on.
    synchronized void add(String definition) {
        open.putIfAbsent(definition, new HashMap<>());
    }

    /// Closes the stores of a deleted definition.
    synchronized void remove(String definition) {
        for (Opened each : open.getOrDefault(definition, Map.of()).values()) {
            stores.close(each.type());
            selectable.remove(each.type().resource());
        }
        open.remove(definition);
    }

    /// The store of a kind, opened on first use.
    ///
    /// @param strategy of the stored version
    /// @throws io.leme.machinery.meta.status.ApiException NotFound if the definition is deleted
    synchronized ObjectStore of(String definition, ResourceStrategy strategy) {
        GroupResource resource = strategy.definition().resource().groupResource();
        Map<Key, Opened> ofDefinition = open.get(definition);
        if (ofDefinition == null) {
            throw ApiErrors.notFound(
                    CustomResourceDefinitionController.DEFINITIONS.groupResource(), definition);
        }
        var key = new Key(resource, strategy.definition().kind().kind());
        return ofDefinition.computeIfAbsent(key, _ -> open(resource, strategy)).store();
    }

    private Opened open(GroupResource resource, ResourceStrategy strategy) {
        StoredType type =
                new StoredType(
                                resource,
                                strategy.definition().kind(),
                                strategy.keyPrefix(),
                                CustomResourceStores::text,
                                DEFINITIONS + resource)
                        .withFieldLabels(() -> labels(resource));
        return new Opened(type, stores.open(type));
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
