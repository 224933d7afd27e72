package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.meta.GroupVersionKind;
import io.leme.gateway.meta.GroupVersionResource;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A write, or a connection to a pod or a node, that is about to happen.
///
/// @param operation which verb
/// @param resource type of the object
/// @param kind of the object
/// @param namespace empty for cluster-scoped types
/// @param name empty while a name is still to be generated
/// @param subresource empty for the main resource
/// @param object the new state, or the options of a connection; null for deletions; mutating
///   plugins may change it
/// @param oldObject the present state; null for creations and connections; never changed
/// @param requester the authenticated user
/// @param dryRun whether nothing will be written
/// @param warnings takes texts for `Warning` headers
/// @param options the `CreateOptions`, `UpdateOptions` or `DeleteOptions`
public record AdmissionRequest(
        Operation operation,
        GroupVersionResource resource,
        GroupVersionKind kind,
        String namespace,
        String name,
        String subresource,
        @Nullable ObjectNode object,
        @Nullable ObjectNode oldObject,
        Requester requester,
        boolean dryRun,
        Consumer<String> warnings,
        Supplier<ObjectNode> options) {
    /// The verbs that admission sees.
    public enum Operation {
        CREATE,
        UPDATE,
        DELETE,
        CONNECT
    }

    /// A request whose warnings are dropped, and that has no options.
    public AdmissionRequest(
            Operation operation,
            GroupVersionResource resource,
            GroupVersionKind kind,
            String namespace,
            String name,
            String subresource,
            @Nullable ObjectNode object,
            @Nullable ObjectNode oldObject,
            Requester requester,
            boolean dryRun) {
        this(
                operation,
                resource,
                kind,
                namespace,
                name,
                subresource,
                object,
                oldObject,
                requester,
                dryRun,
                _ -> {},
                JsonNodeFactory.instance::objectNode);
    }

    /// The namespace that selectors and webhooks see. For a namespace it is its own name.
    public String scope() {
        boolean ofNamespace =
                resource.resource().equals("namespaces") && resource.group().isEmpty();
        return ofNamespace ? name : namespace;
    }
}
