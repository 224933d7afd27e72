package io.leme.launcher.terminal.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds resources by the names that kubectl takes: `deploy`, `deployment`, `Deployment`,
/// `deployments.apps`, `deployments.v1.apps`, or a category such as `all`.
public final class ResourceTypes {
    private static final String AGGREGATED =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    /// In the server's order of preference.
    private final List<ResourceType> types;

    private ResourceTypes(List<ResourceType> types) {
        this.types = types;
    }

    public static ResourceTypes discover(ClusterConnection api) {
        List<ResourceType> types = new ArrayList<>();
        for (String root : List.of("/api", "/apis")) {
            for (JsonNode group : api.get(new ApiPath(root), AGGREGATED).path("items")) {
                for (JsonNode version : group.path("versions")) {
                    version.path("resources")
                            .forEach(each -> types.add(type(group, version, each)));
                }
            }
        }
        return new ResourceTypes(types);
    }

    /// In its preferred version.
    public Optional<ResourceType> ofKind(GroupKind kind) {
        return types.stream()
                .filter(each -> new GroupKind(each.resource().group(), each.kind()).equals(kind))
                .findFirst();
    }

    /// @return one resource, or those of a category
    /// @throws TerminalFailure if there is none
    public List<ResourceType> find(String typed) {
        String[] parts = typed.toLowerCase(Locale.ROOT).split("\\.", 2);
        List<ResourceType> candidates =
                types.stream().filter(each -> parts.length == 1 || isIn(each, parts[1])).toList();
        Optional<ResourceType> named =
                Stream.concat(
                                candidates.stream().filter(each -> each.names().contains(parts[0])),
                                candidates.stream()
                                        .filter(each -> each.shortNames().contains(parts[0])))
                        .findFirst();
        if (named.isPresent()) {
            return List.of(named.get());
        }
        Map<GroupResource, ResourceType> category = new LinkedHashMap<>();
        types.stream()
                .filter(each -> each.categories().contains(typed))
                .forEach(each -> category.putIfAbsent(each.resource().groupResource(), each));
        if (category.isEmpty()) {
            throw new TerminalFailure(
                    TerminalFailure.Kind.UNKNOWN_TYPE,
                    "the server doesn't have a resource type " + GoText.quoted(typed),
                    "'kubectl api-resources' lists the types.");
        }
        return List.copyOf(category.values());
    }

    /// @param qualifier `GROUP` or `VERSION.GROUP`, where the group may lack its last labels
    private static boolean isIn(ResourceType type, String qualifier) {
        String group = type.resource().group() + ".";
        return group.startsWith(qualifier + ".")
                || (type.resource().version() + "." + group).startsWith(qualifier + ".");
    }

    private static ResourceType type(JsonNode group, JsonNode version, JsonNode resource) {
        String plural = resource.path("resource").asText();
        String kind = resource.path("responseKind").path("kind").asText();
        return new ResourceType(
                new GroupVersionResource(
                        group.path("metadata").path("name").asText(""),
                        version.path("version").asText(),
                        plural),
                kind,
                resource.path("scope").asText().equals("Namespaced"),
                List.of(
                        plural,
                        resource.path("singularResource").asText(),
                        kind.toLowerCase(Locale.ROOT)),
                TextList.of(resource.path("shortNames")),
                TextList.of(resource.path("categories")));
    }
}
