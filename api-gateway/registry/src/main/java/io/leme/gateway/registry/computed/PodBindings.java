package io.leme.gateway.registry.computed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Optional;

/// `bindings`: the older way to assign a pod to a node, which schedulers that are written with
/// generated clients still use. It does what `pods/binding` does for the pod of the same name.
public record PodBindings(Resource pods) implements Resource {
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final ResourceDefinition DEFINITION =
            new ResourceDefinitionBuilder(PODS.groupVersion(), "bindings", "Binding")
                    .verbs("create")
                    .build();

    /// Empty if the catalog has no pods.
    public static Optional<Resource> of(ResourceCatalog catalog) {
        return catalog.find(PODS).map(PodBindings::new);
    }

    @Override
    public ResourceDefinition definition() {
        return DEFINITION;
    }

    @Override
    public ApiObject create(
            RequestContext context, String namespace, ObjectNode object, WriteOptions options) {
        String name = ObjectMeta.of(object).name();
        if (name.isEmpty()) {
            throw ApiErrors.badRequest("Name parameter required.");
        }
        List<String> mistakes = NameRules.pathSegment(name);
        if (!mistakes.isEmpty()) {
            throw ApiErrors.invalidName(name, mistakes);
        }
        var pod = new NamespacedName(namespace, name);
        return ApiObject.own(
                pods.act(context.through(DEFINITION.resource()), pod, "binding", object, options),
                0);
    }
}
