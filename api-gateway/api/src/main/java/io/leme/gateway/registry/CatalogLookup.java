package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.StatusEditor;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Reads objects, and edits their status, through the resources of the catalog.
///
/// @param catalog the current catalog, fetched anew for each call
public record CatalogLookup(Supplier<ResourceCatalog> catalog)
        implements ObjectLookup, StatusEditor {
    private static final String FROM_CACHE = "0";
    private static final String NEWEST = "";

    /// Requests share the trees of short lists, such as the quotas of a namespace.
    private static final int MOST_SHARED_TREES = 64;

    @Override
    public Optional<ObjectNode> find(GroupVersionResource resource, NamespacedName name) {
        return findCached(resource, name).or(() -> find(resource, name, NEWEST));
    }

    @Override
    public Optional<ObjectNode> findCached(GroupVersionResource resource, NamespacedName name) {
        return find(resource, name, FROM_CACHE);
    }

    private Optional<ObjectNode> find(
            GroupVersionResource resource, NamespacedName name, String version) {
        return catalog.get()
                .find(resource)
                .flatMap(each -> each.find(name, version))
                .map(ApiObject::tree);
    }

    @Override
    public OptionalLong edit(
            GroupVersionResource resource, NamespacedName name, Consumer<ObjectNode> edit) {
        ObjectPatch patch = ObjectPatch.editing(edit);
        try {
            Resource.Written written =
                    catalog.get()
                            .find(resource)
                            .orElseThrow()
                            .patch(
                                    RequestContext.GATEWAY,
                                    name,
                                    "status",
                                    patch,
                                    WriteOptions.DEFAULT);
            return OptionalLong.of(written.object().resourceVersion());
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return OptionalLong.empty();
        }
    }

    @Override
    public List<ObjectNode> all(GroupVersionResource resource, String namespace) {
        List<ApiObject> objects =
                catalog.get()
                        .find(resource)
                        .map(each -> each.list(namespace, ListOptions.ALL_FROM_MEMORY).items())
                        .orElse(List.of());
        var slice = new TimeSlice();
        return new AbstractList<>() {
            @Override
            public ObjectNode get(int index) {
                slice.check();
                ApiObject object = objects.get(index);
                return size() > MOST_SHARED_TREES ? object.view() : object.tree();
            }

            @Override
            public int size() {
                return objects.size();
            }
        };
    }
}
