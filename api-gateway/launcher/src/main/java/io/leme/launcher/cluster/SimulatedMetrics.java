package io.leme.launcher.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.simulation.node.UsageMetrics;
import java.util.List;
import java.util.function.Predicate;

/// A resource of `metrics.k8s.io`, whose objects are computed for each request. Like those of
/// metrics-server, they have no resource version and can't be watched.
record SimulatedMetrics(ResourceDefinition definition, Source source) implements Resource {
    private static final long VERSION = 0;
    private static final String NAME = "metadata.name";

    /// Computes the selected objects, in the order of their keys.
    @FunctionalInterface
    interface Source {
        List<ObjectNode> select(
                String namespace, LabelSelector labels, Predicate<NamespacedName> wanted);
    }

    static List<Resource> resources(UsageMetrics metrics) {
        return List.of(
                new SimulatedMetrics(
                        describe(UsageMetrics.NODE_METRICS).clusterScoped().build(),
                        (_, labels, wanted) -> metrics.ofNodes(labels, wanted)),
                new SimulatedMetrics(describe(ApiKind.POD_METRICS).build(), metrics::ofPods));
    }

    private static ResourceDefinitionBuilder describe(ApiKind kind) {
        return new ResourceDefinitionBuilder(
                        new GroupVersion(kind.group(), kind.version()),
                        kind.resource(),
                        kind.kind())
                .verbs("get", "list")
                .columns(
                        TableColumn.NAME,
                        TableColumn.text(
                                "cpu", "Cores in use.", each -> UsageMetrics.total(each, "cpu")),
                        TableColumn.text(
                                "memory",
                                "Memory in use.",
                                each -> UsageMetrics.total(each, "memory")),
                        TableColumn.text(
                                "Window",
                                "The time that was measured.",
                                each -> each.path("window").asText()));
    }

    @Override
    public ApiObject get(NamespacedName name, String resourceVersion) {
        return source.select(name.namespace(), LabelSelector.EVERYTHING, name::equals).stream()
                .findFirst()
                .map(object -> ApiObject.own(object, VERSION))
                .orElseThrow(() ->
                        ApiErrors.notFound(definition.resource().groupResource(), name.name()));
    }

    @Override
    public ResourceList list(String namespace, ListOptions options) {
        options.fieldSelector().requireOnly(NAME, "metadata.namespace");
        Predicate<NamespacedName> wanted =
                key ->
                        options.fieldSelector()
                                .matches(
                                        field -> field.equals(NAME) ? key.name() : key.namespace());
        return ResourceList.whole(
                definition,
                VERSION,
                source.select(namespace, options.labelSelector(), wanted).stream()
                        .map(object -> ApiObject.own(object, VERSION))
                        .toList());
    }
}
