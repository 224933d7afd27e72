package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A resource of an aggregated API server, as discovery shows it. Requests of clients are
/// forwarded; its verbs serve only to empty a namespace, and take no options.
///
/// @param openApi `paths` and `definitions` of its group and version in OpenAPI 2; empty if the
///   server has none; not to be changed
public record RemoteResource(ResourceDefinition definition, RemoteClient client, ObjectNode openApi)
        implements Resource {
    @Override
    public ResourceList list(String namespace, ListOptions options) {
        return collection(namespace, options).list();
    }

    @Override
    public ResourceList deleteCollection(
            RequestContext context,
            String namespace,
            ListOptions selection,
            ApiDeleteOptions options) {
        if (!options.equals(ApiDeleteOptions.BACKGROUND)) {
            return Resource.super.deleteCollection(context, namespace, selection, options);
        }
        return collection(namespace, selection).delete();
    }

    private RemoteCollection collection(String namespace, ListOptions selection) {
        if (namespace.isEmpty() || !selection.equals(ListOptions.ALL)) {
            throw ApiErrors.methodNotSupported(definition.resource().groupResource(), "list");
        }
        return new RemoteCollection(client, definition, namespace);
    }

    /// Reads an `APIResourceList`.
    static List<RemoteResource> read(ObjectNode list, RemoteClient client, ObjectNode openApi) {
        GroupVersion groupVersion = client.api().groupVersion();
        Map<String, ResourceDefinitionBuilder> found = new LinkedHashMap<>();
        for (JsonNode each : list.path("resources")) {
            String[] name = each.path("name").asText("").split("/", 2);
            if (name.length == 1) {
                found.put(name[0], definition(each, name[0], groupVersion));
            }
        }
        for (JsonNode each : list.path("resources")) {
            String[] name = each.path("name").asText("").split("/", 2);
            ResourceDefinitionBuilder owner = found.get(name[0]);
            if (name.length > 1 && owner != null) {
                owner.subresource(
                        new ResourceDefinition.Subresource(
                                name[1],
                                kind(each, groupVersion),
                                TextList.of(each.path("verbs"))));
            }
        }
        return found.values().stream()
                .map(each -> new RemoteResource(each.build(), client, openApi))
                .toList();
    }

    private static ResourceDefinitionBuilder definition(
            JsonNode resource, String plural, GroupVersion groupVersion) {
        var definition =
                new ResourceDefinitionBuilder(
                                groupVersion, plural, resource.path("kind").asText(""))
                        .singular(resource.path("singularName").asText(""))
                        .verbs(TextList.of(resource.path("verbs")).toArray(String[]::new))
                        .shortNames(TextList.of(resource.path("shortNames")).toArray(String[]::new))
                        .categories(
                                TextList.of(resource.path("categories")).toArray(String[]::new));
        return resource.path("namespaced").asBoolean(false)
                ? definition
                : definition.clusterScoped();
    }

    private static GroupVersionKind kind(JsonNode resource, GroupVersion within) {
        return new GroupVersionKind(
                resource.path("group").asText(within.group()),
                resource.path("version").asText(within.version()),
                resource.path("kind").asText(""));
    }
}
