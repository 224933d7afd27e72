package io.leme.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.history.Moment;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.memory.StrictField;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The resource `comparisons`. Like a review, a comparison is answered and not kept.
final class ComparisonResource implements Resource {
    private final HistorySources sources;
    private final ResourceDefinition definition =
            HistoryGroup.describe("comparisons", "Comparison").verbs("create").build();

    ComparisonResource(HistorySources sources) {
        this.sources = sources;
    }

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public ApiObject create(
            RequestContext context, String namespace, ObjectNode object, WriteOptions options) {
        List<FieldError> errors = new ArrayList<>();
        var root = new StrictField("", object, errors::add);
        root.only("apiVersion", "kind", "metadata", "spec", "status");
        StrictField spec =
                root.at("spec").only("from", "to", "group", "resource", "namespace", "name");
        String from = spec.at("from").text();
        String to = spec.at("to").text();
        if (from.isEmpty()) {
            spec.at("from").required("the name of a moment");
        }
        ObjectSelection selection = selection(spec);
        if (!errors.isEmpty()) {
            throw ApiErrors.invalid(definition.kind().groupKind(), "", errors);
        }
        var store = new StoreHistory(sources);
        Moment first = MomentName.parse(from).resolve(store);
        Moment second = MomentName.parse(to.isEmpty() ? MomentName.NOW : to).resolve(store);
        ObjectNode status = object.putObject("status");
        MomentName.write(first, status.putObject("from"));
        MomentName.write(second, status.putObject("to"));
        new NetChanges(sources, selection, first.revision(), second.revision()).writeTo(status);
        return ApiObject.own(object, 0);
    }

    /// An empty group is the core group only beside a resource, because clients send empty fields.
    private static ObjectSelection selection(StrictField spec) {
        String group = spec.at("group").text();
        String resource = spec.at("resource").text();
        boolean core = spec.at("group").isPresent() && !resource.isEmpty();
        return new ObjectSelection(
                Optional.of(group).filter(text -> core || !text.isEmpty()),
                resource,
                Set.of(),
                Optional.of(spec.at("namespace").text()).filter(text -> !text.isEmpty()),
                spec.at("name").text());
    }
}
