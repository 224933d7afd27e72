package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.codec.ApiObject;
import io.leme.gateway.meta.NamespacedName;
import io.leme.gateway.meta.ObjectMeta;
import io.leme.gateway.meta.option.WriteOptions;
import java.util.Optional;

/// Merges an applied configuration into the current object.
///
/// @param configuration decoded body, not changed
record ServerSideApply(
        ResourceContext resource,
        NamespacedName name,
        String subresource,
        ObjectNode configuration,
        WriteOptions options)
        implements UpdateOperation.DesiredState {

    @Override
    public ObjectNode from(Optional<ApiObject> current) {
        ObjectNode desired = configuration.deepCopy();
        ObjectMeta meta = ObjectMeta.of(desired);
        if (resource.definition().namespaced() && meta.namespace().isEmpty()) {
            meta.set("namespace", name.namespace());
        }
        return resource.ownership()
                .apply(
                        current.map(ApiObject::tree).orElse(null),
                        desired,
                        resource.writer(options, subresource, desired),
                        options.force());
    }
}
