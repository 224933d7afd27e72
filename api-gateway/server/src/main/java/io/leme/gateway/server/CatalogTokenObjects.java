package io.leme.gateway.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.TokenObjects;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The objects that tokens depend on, as the catalog serves them.
///
/// @param writes false if the gateway changes nothing by itself
public record CatalogTokenObjects(CatalogLookup objects, boolean writes) implements TokenObjects {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogTokenObjects.class);

    @Override
    public Optional<ObjectNode> find(String resource, NamespacedName name) {
        return objects.find(core(resource), name);
    }

    @Override
    public void label(NamespacedName secret, String key, String value) {
        if (!writes) {
            return;
        }
        ObjectPatch patch =
                current -> {
                    ObjectNode labelled = current.deepCopy();
                    labelled.withObject("/metadata/labels").put(key, value);
                    return labelled;
                };
        try {
            objects.catalog()
                    .get()
                    .find(core("secrets"))
                    .orElseThrow()
                    .patch(RequestContext.GATEWAY, secret, "", patch, WriteOptions.DEFAULT);
        } catch (ApiException failure) {
            LOG.warn(
                    "Can't set the label {} of the secret {}: {}",
                    key,
                    secret,
                    failure.status().message());
        }
    }

    private static GroupVersionResource core(String resource) {
        return new GroupVersionResource("", "v1", resource);
    }
}
