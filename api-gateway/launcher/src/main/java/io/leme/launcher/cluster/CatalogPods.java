package io.leme.launcher.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.simulation.node.stream.SimulatedPods;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The pods of the simulated containers, from the catalog.
record CatalogPods(Supplier<ResourceCatalog> catalog) implements SimulatedPods {
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");

    @Override
    public Optional<ObjectNode> find(NamespacedName name) {
        return new CatalogLookup(catalog).find(PODS, name);
    }

    @Override
    public void annotate(ObjectMeta pod, Map<String, String> annotations) {
        ObjectPatch patch =
                current -> {
                    ObjectNode changed = current.deepCopy();
                    if (ObjectMeta.of(current).uid().equals(pod.uid())) {
                        annotations.forEach(changed.withObject("/metadata/annotations")::put);
                    }
                    return changed;
                };
        try {
            catalog.get()
                    .find(PODS)
                    .orElseThrow()
                    .patch(
                            RequestContext.GATEWAY,
                            NamespacedName.of(pod),
                            "",
                            patch,
                            WriteOptions.DEFAULT);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
        }
    }
}
