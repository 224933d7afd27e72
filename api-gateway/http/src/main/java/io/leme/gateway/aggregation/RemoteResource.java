package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusDetails;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/// A resource of an aggregated API server, as discovery shows it. Requests of clients are
/// forwarded; its verbs serve only to empty a namespace, and take no options but a uid.
///
/// @param openApi `paths` and `definitions` of its group and version in OpenAPI 2; empty if the
///   server has none; not to be changed
public record RemoteResource(ResourceDefinition definition, RemoteClient client, ObjectNode openApi)
        implements Resource {
    private static final int PAGE_SIZE = 500;
    private static final String BACKGROUND = "?propagationPolicy=Background";

    /// Returns only the first page.
    @Override
    public ResourceList list(String namespace, ListOptions options) {
        if (namespace.isEmpty() || !options.equals(ListOptions.ALL)) {
            throw ApiErrors.methodNotSupported(definition.resource().groupResource(), "list");
        }
        List<ApiObject> items = new ArrayList<>();
        for (JsonNode each : send("GET", namespace, "?limit=" + PAGE_SIZE).path("items")) {
            if (each instanceof ObjectNode object) {
                items.add(ApiObject.own(object, 0));
            }
        }
        GroupVersion version = definition.resource().groupVersion();
        return new ResourceList(version, definition.listKind(), 0, "", OptionalLong.empty(), items);
    }

    /// Deletes in the background.
    @Override
    public DeleteOutcome delete(
            RequestContext context, NamespacedName name, ApiDeleteOptions options) {
        String uid =
                options.preconditions()
                        .uid()
                        .map(each -> "&uid=" + HttpUrl.escaped(each, "-._*"))
                        .orElse("");
        send("DELETE", name.namespace(), segment(name.name()) + BACKGROUND + uid);
        return new DeleteOutcome.Gone(
                ApiStatus.success(
                        StatusDetails.of(definition.resource().groupResource(), name.name())));
    }

    /// @return the response; empty if what was asked for does not exist
    private ObjectNode send(String method, String namespace, String suffix) {
        String target =
                "/namespaces"
                        + segment(namespace)
                        + segment(definition.resource().resource())
                        + suffix;
        return client.call(
                method,
                target,
                RemoteClient.AGGREGATOR,
                answer ->
                        answer.status() == StatusReason.NOT_FOUND.code()
                                        || RemoteClient.body(answer).length == 0
                                ? JsonNodeFactory.instance.objectNode()
                                : JsonText.parseStored(answer.body()));
    }

    private static String segment(String name) {
        return "/" + HttpUrl.escaped(name, "-._*");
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
