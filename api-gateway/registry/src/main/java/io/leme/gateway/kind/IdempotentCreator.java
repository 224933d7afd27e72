package io.leme.gateway.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.ReadErrors;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;

/// Creates objects if they don't exist, and leaves existing ones unchanged. Several gateways may do
/// so at once.
///
/// @param catalog the served resources
/// @param context as whom it creates them
public record IdempotentCreator(
        ResourceCatalog catalog, WriteOptions options, RequestContext context) {
    public IdempotentCreator(ResourceCatalog catalog, WriteOptions options) {
        this(catalog, options, RequestContext.GATEWAY);
    }

    public IdempotentCreator(ResourceCatalog catalog) {
        this(catalog, WriteOptions.DEFAULT);
    }

    public Resource resource(GroupVersionResource resource) {
        return catalog.find(resource).orElseThrow();
    }

    boolean exists(GroupVersionResource resource, NamespacedName name) {
        try {
            var _ = resource(resource).get(name, "");
            return true;
        } catch (ApiException failure) {
            if (ReadErrors.isCauseOf(failure)) {
                return true;
            }
            failure.throwUnless(StatusReason.NOT_FOUND);
            return false;
        }
    }

    /// @param object with its kind and name; owned by this method from now on
    public void ensure(GroupVersionResource resource, String namespace, ObjectNode object) {
        NamespacedName name = new NamespacedName(namespace, ObjectMeta.of(object).name());
        if (exists(resource, name)) {
            return;
        }
        try {
            resource(resource).create(context, namespace, object, options);
        } catch (ApiException failure) {
            // Another gateway may have created the object in the meantime. The create can then fail
            // for another reason than its name: an address that it asks for is no longer free.
            if (!failure.is(StatusReason.ALREADY_EXISTS) && !exists(resource, name)) {
                throw failure;
            }
        }
    }
}
