package io.leme.gateway.controller;

import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;

/// A controller's handle to a resource, which stays valid when the catalog changes. Delegates to
/// the latest instance, because an earlier instance would keep outdated schemas in memory.
/// [#definition] always returns the definition of the first instance.
///
/// Threads: any.
public final class FollowedResource implements Resource {
    private final ResourceDefinition definition;
    private volatile Resource latest;

    public FollowedResource(Resource first) {
        this.definition = first.definition();
        this.latest = first;
    }

    public void replaceBy(Resource next) {
        latest = next;
    }

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public ApiObject get(NamespacedName name, String resourceVersion) {
        return latest.get(name, resourceVersion);
    }

    @Override
    public ObjectStore stored() {
        return latest.stored();
    }

    @Override
    public ObjectWatch watchStored(String namespace, ListOptions options) {
        return latest.watchStored(namespace, options);
    }

    @Override
    public Written patch(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectPatch patch,
            WriteOptions options) {
        return latest.patch(context, name, subresource, patch, options);
    }

    @Override
    public DeleteOutcome delete(
            RequestContext context, NamespacedName name, ApiDeleteOptions options) {
        return latest.delete(context, name, options);
    }
}
