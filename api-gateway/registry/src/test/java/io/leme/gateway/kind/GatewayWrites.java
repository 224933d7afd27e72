package io.leme.gateway.kind;

import static io.leme.gateway.registry.RequestContext.GATEWAY;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.Optional;
import java.util.function.Consumer;

/// Writes as the gateway's own user, with the default of each option that is not a parameter. An
/// empty `subresource` means the main resource.
public final class GatewayWrites {
    private GatewayWrites() {}

    public static ApiObject create(Resource resource, String namespace, ObjectNode object) {
        return resource.create(GATEWAY, namespace, object, WriteOptions.DEFAULT);
    }

    public static ApiObject update(
            Resource resource, NamespacedName name, String subresource, ObjectNode object) {
        return resource.update(GATEWAY, name, subresource, object, WriteOptions.DEFAULT).object();
    }

    public static ApiObject patch(
            Resource resource, NamespacedName name, String subresource, ObjectPatch patch) {
        return resource.patch(GATEWAY, name, subresource, patch, WriteOptions.DEFAULT).object();
    }

    /// @param change receives a copy of the current object, and changes it in place
    public static ApiObject edit(
            Resource resource,
            NamespacedName name,
            String subresource,
            Consumer<ObjectNode> change) {
        return patch(resource, name, subresource, ObjectPatch.editing(change));
    }

    public static DeleteOutcome delete(Resource resource, NamespacedName name) {
        return resource.delete(GATEWAY, name, ApiDeleteOptions.DEFAULT);
    }

    public static DeleteOutcome delete(
            Resource resource, NamespacedName name, PropagationPolicy policy) {
        var options = new ApiDeleteOptions(false, "", "", Optional.empty(), Optional.of(policy));
        return resource.delete(GATEWAY, name, options);
    }

    public static DeleteOutcome deleteWithGrace(
            Resource resource, NamespacedName name, long seconds) {
        var options = new ApiDeleteOptions(false, "", "", Optional.of(seconds), Optional.empty());
        return resource.delete(GATEWAY, name, options);
    }
}
