package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.CatalogTypes;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/// The resource engine with admission plugins, and a user whose requests they see.
public abstract class AdmissionFixture extends EngineFixture {
    protected final List<String> warnings = new ArrayList<>();
    protected final RequestContext anna =
            new RequestContext(new User("anna", "7", List.of("devs")), warnings::add);

    private final AtomicReference<ResourceCatalog> current = new AtomicReference<>(catalog);
    protected final CatalogLookup lookup = new CatalogLookup(current::get);
    protected final CatalogTypes types = new CatalogTypes(current::get, new KindSchemas(schemas));

    /// Serves all kinds with these plugins.
    protected void use(AdmissionPlugin... plugins) {
        current.set(builtInCatalog(stores, NOW, plugins));
    }

    /// Creates an object in the namespace `default`, or without one if its kind has none.
    protected ApiObject create(String plural, String json) {
        return create(plural, json, WriteOptions.DEFAULT);
    }

    protected ApiObject create(String plural, String json, WriteOptions options) {
        Resource resource = find(plural);
        ObjectNode object = tree(json);
        GroupVersion version = resource.definition().kind().groupVersion();
        object.put("apiVersion", version.toString());
        object.put("kind", resource.definition().kind().kind());
        String namespace = resource.definition().namespaced() ? "default" : "";
        return resource.create(anna, namespace, object, options);
    }

    protected void delete(String plural, String name) {
        Resource resource = find(plural);
        String namespace = resource.definition().namespaced() ? "default" : "";
        resource.delete(anna, new NamespacedName(namespace, name), ApiDeleteOptions.DEFAULT);
    }

    /// The first version of a resource.
    protected Resource find(String plural) {
        return current.get().all().stream()
                .filter(each -> each.definition().resource().resource().equals(plural))
                .findFirst()
                .orElseThrow();
    }
}
