package io.leme.gateway.registry.computed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.watch.BufferedWatch;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// A cluster-scoped, read-only resource whose objects are computed for each request.
public final class ComputedResource implements Resource {
    /// The objects have no history, and so no resourceVersion.
    private static final long VERSION = 0;

    private static final long LONGEST_WATCH_SECONDS = 1800;

    private final LongSupplier nanoTime;
    private final ResourceDefinition definition;
    private final Supplier<List<ObjectNode>> objects;

    /// @param objects computes all objects, sorted by name
    public ComputedResource(
            ResourceDefinition definition,
            Supplier<List<ObjectNode>> objects,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.definition = definition;
        this.objects = objects;
    }

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public ApiObject get(NamespacedName name, String resourceVersion) {
        return objects.get().stream()
                .filter(each -> ObjectMeta.of(each).name().equals(name.name()))
                .findFirst()
                .map(each -> ApiObject.own(each, VERSION))
                .orElseThrow(() ->
                        ApiErrors.notFound(definition.resource().groupResource(), name.name()));
    }

    @Override
    public ResourceList list(String namespace, ListOptions options) {
        return ResourceList.whole(definition, VERSION, selected(options));
    }

    @Override
    public ObjectWatch watch(String namespace, ListOptions options) {
        long seconds =
                options.timeoutSeconds().filter(each -> each > 0).orElse(LONGEST_WATCH_SECONDS);
        var start = new WatchQuery.Start.WithState(new ReadVersion.Any(), false);
        var query =
                new WatchQuery(
                        SelectionPredicate.EVERYTHING,
                        start,
                        options.allowWatchBookmarks(),
                        Duration.ofSeconds(seconds));
        boolean fromNow = options.version().orElse(0L) > VERSION;
        return BufferedWatch.open(
                query, this::text, fromNow ? List.of() : selected(options), VERSION, nanoTime);
    }

    private List<ApiObject> selected(ListOptions options) {
        FieldSelector fields = options.fieldSelector();
        fields.requireOnly("metadata.name", "metadata.namespace");
        return objects.get().stream()
                .map(each -> ApiObject.own(each, VERSION))
                .filter(each ->
                        options.labelSelector().matches(each::label)
                                && fields.matches(field -> text(each.tree(), field)))
                .toList();
    }

    private String text(ObjectNode object, String field) {
        return SelectableField.text(definition.selectableFields(), object, field);
    }
}
