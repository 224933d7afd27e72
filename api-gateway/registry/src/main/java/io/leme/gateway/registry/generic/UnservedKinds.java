package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the kinds that exist but are missing from a catalog, because it lags or because their
/// CustomResourceDefinition or APIService can't be read. Their objects must not be taken for
/// deleted: a garbage collector would delete all that they own. Definitions are read consistently.
public record UnservedKinds(ResourceCatalog catalog) {
    private static final GroupVersionResource DEFINITIONS =
            new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");
    private static final GroupVersionResource API_SERVICES =
            new GroupVersionResource("apiregistration.k8s.io", "v1", "apiservices");

    /// @throws io.leme.machinery.meta.status.ApiException if there is such a kind
    public void requireNone() {
        var _ = all(API_SERVICES);
        Set<String> served = servedNames();
        for (ApiObject definition : all(DEFINITIONS)) {
            if (!served.contains(definition.name().name())) {
                requireInactive(definition);
            }
        }
    }

    /// The groups and versions of aggregated API servers of which the catalog has no resource.
    public List<GroupVersion> aggregatedApis() {
        return all(API_SERVICES).stream()
                .map(each -> each.view().path("spec"))
                .filter(spec -> spec.hasNonNull("service"))
                .map(spec ->
                        new GroupVersion(
                                spec.path("group").asText(), spec.path("version").asText()))
                .filter(each -> !catalog.serves(each))
                .toList();
    }

    /// @param missing a resource that the catalog lacks
    /// @throws io.leme.machinery.meta.status.ApiException if it may be such a kind
    public void requireAbsent(GroupVersionResource missing) {
        if (!catalog.serves(missing.groupVersion())) {
            var _ = find(API_SERVICES, missing.version() + "." + missing.group(), "0");
        }
        requireAbsent(missing.groupResource());
    }

    /// @throws io.leme.machinery.meta.status.ApiException if the catalog has no version of a
    ///   resource that may be such a kind
    public void requireAbsent(GroupResource resource) {
        if (!resource.group().isEmpty() && catalog.versionsOf(resource).isEmpty()) {
            find(DEFINITIONS, resource.toString(), "").ifPresent(UnservedKinds::requireInactive);
        }
    }

    /// Whether a definition has a kind in a group and version, whatever the catalog says.
    public boolean isDefined(GroupVersion api) {
        return catalog.find(DEFINITIONS).stream()
                .flatMap(each -> each.listReadable("", ListOptions.ALL).items().stream())
                .filter(each -> each.name().name().endsWith("." + api.group()))
                .map(ApiObject::tree)
                .filter(each -> each.at("/spec/group").asText().equals(api.group()))
                .flatMap(UnservedKinds::servedVersions)
                .anyMatch(api.version()::equals);
    }

    private static void requireInactive(ApiObject definition) {
        if (servedVersions(definition.tree()).findAny().isPresent()) {
            throw ApiErrors.serviceUnavailable(definition.name().name() + " is not served yet");
        }
    }

    private static Stream<String> servedVersions(ObjectNode definition) {
        boolean established =
                Condition.find(definition.path("status"), "Established").is(ConditionStatus.TRUE);
        return definition
                .at("/spec/versions")
                .valueStream()
                .filter(each -> established && each.path("served").asBoolean())
                .map(each -> each.path("name").asText());
    }

    private Set<String> servedNames() {
        return catalog.all().stream()
                .map(each -> definitionName(each.definition().resource()))
                .collect(Collectors.toSet());
    }

    private static String definitionName(GroupVersionResource resource) {
        return resource.resource() + "." + resource.group();
    }

    private List<ApiObject> all(GroupVersionResource type) {
        return catalog.find(type)
                .map(each -> each.list("", ListOptions.ALL).items())
                .orElse(List.of());
    }

    private Optional<ApiObject> find(GroupVersionResource type, String name, String version) {
        return catalog.find(type).flatMap(each -> each.find(new NamespacedName("", name), version));
    }
}
