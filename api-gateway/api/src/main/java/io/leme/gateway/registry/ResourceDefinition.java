package io.leme.gateway.registry;

import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import java.util.List;
import java.util.Optional;

/// The properties of a served resource that discovery, tables and selectors need.
///
/// @param resource group, version and plural
/// @param kind of its objects
/// @param singular singular, lower case
/// @param namespaced whether objects live in namespaces
/// @param verbs in the order of discovery
/// @param shortNames for example `cm`
/// @param categories for example `all`
/// @param subresources served below its objects
/// @param columns of its tables
/// @param selectableFields beyond `metadata.name` and `metadata.namespace`
/// @param deprecation warning for each request; empty if the version is not deprecated
/// @param listKind the kind of a list of these objects
public record ResourceDefinition(
        GroupVersionResource resource,
        GroupVersionKind kind,
        String singular,
        boolean namespaced,
        List<String> verbs,
        List<String> shortNames,
        List<String> categories,
        List<Subresource> subresources,
        List<TableColumn> columns,
        List<SelectableField> selectableFields,
        String deprecation,
        String listKind) {
    /// The verbs of a stored resource.
    public static final List<String> ALL_VERBS =
            List.of(
                    "create",
                    "delete",
                    "deletecollection",
                    "get",
                    "list",
                    "patch",
                    "update",
                    "watch");

    public ResourceDefinition {
        verbs = List.copyOf(verbs);
        shortNames = List.copyOf(shortNames);
        categories = List.copyOf(categories);
        subresources = List.copyOf(subresources);
        columns = List.copyOf(columns);
        selectableFields = List.copyOf(selectableFields);
    }

    /// The subresource with this name; empty if there is none.
    public Optional<Subresource> subresource(String name) {
        for (Subresource each : subresources) {
            if (each.name().equals(name)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /// A subresource: a part of an object with a URL of its own.
    ///
    /// @param name for example `status`
    /// @param kind of request and response bodies
    /// @param verbs sorted
    public record Subresource(String name, GroupVersionKind kind, List<String> verbs) {
        public Subresource {
            verbs = List.copyOf(verbs);
        }

        /// The same subresource after the kind of the resource has changed from `own` to `other`.
        private Subresource as(GroupVersionKind own, GroupVersionKind other) {
            return kind.equals(own) ? new Subresource(name, other, verbs) : this;
        }
    }

    /// The same resource in another version or group, backed by the same store.
    public ResourceDefinition as(GroupVersionResource otherResource, GroupVersionKind otherKind) {
        return new ResourceDefinition(
                otherResource,
                otherKind,
                singular,
                namespaced,
                verbs,
                shortNames,
                categories,
                subresources.stream().map(each -> each.as(kind, otherKind)).toList(),
                columns,
                selectableFields,
                "",
                otherKind.kind() + "List");
    }

    /// The same resource with other columns.
    public ResourceDefinition withColumns(List<TableColumn> otherColumns) {
        return new ResourceDefinition(
                resource,
                kind,
                singular,
                namespaced,
                verbs,
                shortNames,
                categories,
                subresources,
                otherColumns,
                selectableFields,
                deprecation,
                listKind);
    }

    /// False for events, which the garbage collector ignores, as in Kubernetes.
    public boolean isGarbageCollected() {
        return !(kind().kind().equals("Event")
                && List.of("", "events.k8s.io").contains(kind().group()));
    }
}
