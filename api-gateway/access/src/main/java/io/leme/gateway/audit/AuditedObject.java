package io.leme.gateway.audit;

import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.ObjectMeta;

/// The `objectRef` of an event. What is not known is empty.
///
/// @param namespace for a namespace itself, its name
public record AuditedObject(
        GroupVersionResource resource,
        String subresource,
        String namespace,
        String name,
        String uid,
        String resourceVersion) {
    /// The object that a path names.
    public AuditedObject(
            GroupVersionResource resource, String subresource, String namespace, String name) {
        this(resource, subresource, namespace, name, "", "");
    }

    /// Adds what only the body of the request says.
    AuditedObject completedBy(ObjectMeta body) {
        return new AuditedObject(
                resource,
                subresource,
                namespace.isEmpty() ? body.namespace() : namespace,
                name.isEmpty() ? body.name() : name,
                body.uid(),
                body.resourceVersion());
    }
}
