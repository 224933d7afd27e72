package io.leme.gateway.server.snapshot;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.memory.MemoryResource;
import io.leme.gateway.registry.memory.StrictField;
import io.leme.gateway.storage.etcd.KeyRestorer;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.List;

/// The kind `ClusterReset`. Creating one resets the cluster to the snapshot of its name. Like a
/// review, it is answered and not kept.
final class ResetResource implements Resource {
    private final ResourceDefinition definition =
            MemoryResource.describe("clusterresets", "ClusterReset").verbs("create").build();

    private final ClusterSnapshots snapshots;

    ResetResource(ClusterSnapshots snapshots) {
        this.snapshots = snapshots;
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
        root.only("apiVersion", "kind", "metadata");
        StrictField field = root.at("metadata").at("name");
        String name = field.text();
        if (name.isEmpty()) {
            field.required("the name of a ClusterSnapshot");
        }
        if (!errors.isEmpty()) {
            throw ApiErrors.invalid(definition.kind().groupKind(), name, errors);
        }
        if (options.dryRun()) {
            snapshots.requireRestorable(name);
        } else {
            KeyRestorer.Restored restored = snapshots.reset(name);
            object.putObject("status")
                    .put("revision", restored.revision())
                    .put("changedObjects", restored.keys());
        }
        return ApiObject.own(object, 0);
    }
}
