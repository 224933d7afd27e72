package io.leme.gateway.http.discovery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.JsonFields;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/// The aggregated discovery document, `APIGroupDiscoveryList`. Its versions `v2` and `v2beta1` have
/// the same structure.
record AggregatedDiscovery(ResourceCatalog catalog) {

    /// The document at `/api`: the core group.
    ObjectNode core(String version) {
        return document(version, String::isEmpty);
    }

    /// The document at `/apis`: all other groups.
    ObjectNode groups(String version) {
        return document(version, group -> !group.isEmpty());
    }

    private ObjectNode document(String version, Predicate<String> included) {
        ObjectNode document = object();
        document.put("kind", "APIGroupDiscoveryList");
        document.put("apiVersion", "apidiscovery.k8s.io/" + version);
        document.putObject("metadata");
        ArrayNode items = document.putArray("items");
        Map<String, ArrayNode> versionsByGroup = new LinkedHashMap<>();
        for (GroupVersion each : catalog.groupVersions()) {
            if (included.test(each.group())) {
                versionsByGroup
                        .computeIfAbsent(each.group(), name -> group(items, name))
                        .add(version(each));
            }
        }
        return document;
    }

    private static ArrayNode group(ArrayNode items, String name) {
        ObjectNode group = items.addObject();
        ObjectNode metadata = group.putObject("metadata");
        JsonFields.putUnlessEmpty(metadata, "name", name);
        return group.putArray("versions");
    }

    private ObjectNode version(GroupVersion groupVersion) {
        ObjectNode version = object().put("version", groupVersion.version());
        ArrayNode resources = version.putArray("resources");
        catalog.of(groupVersion)
                .forEach(each -> resources.add(resource(each.definition(), groupVersion)));
        return version.put("freshness", "Current");
    }

    private static ObjectNode resource(ResourceDefinition definition, GroupVersion within) {
        ObjectNode resource = object();
        resource.put("resource", definition.resource().resource());
        resource.set("responseKind", kind(definition.kind(), within));
        resource.put("scope", definition.namespaced() ? "Namespaced" : "Cluster");
        resource.put("singularResource", definition.singular());
        UnaggregatedDiscovery.withVerbsAndNames(resource, definition);
        for (ResourceDefinition.Subresource each : definition.subresources()) {
            resource.withArrayProperty("subresources").add(subresource(each, within));
        }
        return resource;
    }

    private static ObjectNode subresource(
            ResourceDefinition.Subresource subresource, GroupVersion within) {
        ObjectNode node = object();
        node.put("subresource", subresource.name());
        node.set("responseKind", kind(subresource.kind(), within));
        subresource.verbs().forEach(node.putArray("verbs")::add);
        return node;
    }

    /// Group and version are empty for those of the document itself.
    private static ObjectNode kind(GroupVersionKind kind, GroupVersion within) {
        boolean same = kind.groupVersion().equals(within);
        return object().put("group", same ? "" : kind.group())
                .put("version", same ? "" : kind.version())
                .put("kind", kind.kind());
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
