package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the kinds that exist but are missing from a catalog, because their
/// CustomResourceDefinition or APIService can't be read, or could not be until a moment ago. Their
/// objects must not be taken for deleted: a garbage collector would delete all that they own.
public record UnservedKinds(ResourceCatalog catalog) {
    private static final GroupVersionResource DEFINITIONS =
            new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");
    private static final GroupVersionResource API_SERVICES =
            new GroupVersionResource("apiregistration.k8s.io", "v1", "apiservices");

    /// @throws ApiException if there is such a kind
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
    /// @throws ApiException if it may be such a kind
    public void requireAbsent(GroupVersionResource missing) {
        if (!catalog.serves(missing.groupVersion())) {
            var _ = find(API_SERVICES, missing.version() + "." + missing.group());
        }
        String name = definitionName(missing);
        find(DEFINITIONS, name)
                .filter(_ -> catalog.versionsOf(missing.groupResource()).isEmpty())
                .ifPresent(UnservedKinds::requireInactive);
    }

    private static void requireInactive(ApiObject definition) {
        ObjectNode tree = definition.tree();
        if (Condition.find(tree.path("status"), "Established").is(ConditionStatus.TRUE)
                && tree.at("/spec/versions")
                        .valueStream()
                        .anyMatch(each -> each.path("served").asBoolean())) {
            throw ApiErrors.serviceUnavailable(definition.name().name() + " is not served yet");
        }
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
                .map(each -> each.list("", ListOptions.ALL_FROM_MEMORY).items())
                .orElse(List.of());
    }

    private Optional<ApiObject> find(GroupVersionResource type, String name) {
        try {
            return catalog.find(type).map(each -> each.get(new NamespacedName("", name), "0"));
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return Optional.empty();
        }
    }
}
