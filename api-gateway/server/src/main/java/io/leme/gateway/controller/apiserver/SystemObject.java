package io.leme.gateway.controller.apiserver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.controller.ControllerWrites;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import java.util.Optional;
import java.util.function.Consumer;

/// One object that every API server maintains.
record SystemObject(Resource resource, NamespacedName name) {
    static final NamespacedName KUBERNETES = new NamespacedName("default", "kubernetes");

    /// Empty if its resource is not served.
    static Optional<SystemObject> of(
            ResourceCatalog catalog, String group, String plural, NamespacedName name) {
        return catalog.find(new GroupVersionResource(group, "v1", plural))
                .map(each -> new SystemObject(each, name));
    }

    /// The most recent state, read only.
    Optional<ObjectNode> find() {
        return resource.find(name, "").map(ApiObject::tree);
    }

    /// Creates the object if it does not exist.
    ///
    /// @param fill gets an object with only its kind and name
    /// @return its state, read only
    ObjectNode ensure(Consumer<ObjectNode> fill) {
        return find().orElseGet(() -> {
            ObjectNode object = blank();
            fill.accept(object);
            try {
                return resource.create(
                                RequestContext.GATEWAY,
                                name.namespace(),
                                object,
                                WriteOptions.DEFAULT)
                        .tree();
            } catch (ApiException failure) {
                // Another server may have been faster. The create can then fail for another reason
                // than its name: an address that it asks for is no longer free.
                return find().orElseThrow(() -> failure);
            }
        });
    }

    /// Creates or changes the object, and writes nothing if the change leaves it as it is.
    ///
    /// @param change is repeated if another server has written the object meanwhile
    /// @return its state, read only
    ObjectNode maintain(Consumer<ObjectNode> change) {
        ObjectPatch patch = ObjectPatch.editing(change);
        ObjectNode stored = ensure(change);
        return patch.apply(stored).equals(stored)
                ? stored
                : resource.patch(RequestContext.GATEWAY, name, "", patch, WriteOptions.DEFAULT)
                        .object()
                        .tree();
    }

    /// Deletes the object unless it has changed since this state, which the next round will see.
    void delete(ObjectNode state) {
        long version = Long.parseLong(ObjectMeta.of(state).resourceVersion());
        ControllerWrites.delete(
                resource, RequestContext.GATEWAY, name, ApiDeleteOptions.DEFAULT.at(version));
    }

    ObjectNode blank() {
        GroupVersionKind kind = resource.definition().kind();
        return SystemObjectsBootstrap.object(kind.apiVersion(), kind.kind(), name.name());
    }
}
