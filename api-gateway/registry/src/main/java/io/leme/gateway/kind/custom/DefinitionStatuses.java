package io.leme.gateway.kind.custom;

import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Instant;
import java.util.List;

/// A snapshot of the stored definitions, with the desired status of each.
record DefinitionStatuses(List<ApiObject> stored, List<ApiObject> decided) {
    private static final RequestContext CONTEXT =
            RequestContext.GATEWAY.by("crd-status-controller");

    static DefinitionStatuses read(Resource definitions, Instant now) {
        List<ApiObject> stored = definitions.listReadable("", ListOptions.ALL).items();
        return new DefinitionStatuses(stored, DefinitionNames.decide(stored, now));
    }

    /// Writes each status that differs. A definition that has changed meanwhile is left out,
    /// because its change leads to a new decision.
    ///
    /// @throws ApiException the last failure, after all were tried
    void write(Resource definitions) {
        ApiException last = null;
        for (int i = 0; i < stored.size(); i++) {
            ApiObject definition = decided.get(i);
            if (definition.tree().path("status").equals(stored.get(i).tree().path("status"))) {
                continue;
            }
            try {
                definitions.update(
                        CONTEXT,
                        definition.name(),
                        "status",
                        definition.copy(),
                        WriteOptions.DEFAULT);
            } catch (ApiException failure) {
                if (!failure.is(StatusReason.CONFLICT) && !failure.is(StatusReason.NOT_FOUND)) {
                    last = failure;
                }
            }
        }
        if (last != null) {
            throw last;
        }
    }
}
