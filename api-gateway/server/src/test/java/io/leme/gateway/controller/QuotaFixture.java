package io.leme.gateway.controller;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.plugin.LimitedResources;
import io.leme.gateway.admission.plugin.ResourceQuotaAdmission;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// The built-in kinds behind the admission of quotas, with a controller that is not started yet.
abstract class QuotaFixture {
    static final String NAMESPACE = "default";
    static final Instant NOW = Instant.parse("2026-11-23T00:00:00Z");
    static final WriteOptions DRY_RUN = new WriteOptions(true, "", FieldValidation.WARN, false);

    final HeapKeySpace keys = new HeapKeySpace();
    final AtomicReference<ResourceCatalog> catalog =
            new AtomicReference<>(new ResourceCatalog(List.of()));
    final QuotaFences fences = new QuotaFences(keys::objectStore);
    final ResourceQuotaReconciler reconciler =
            new ResourceQuotaReconciler(catalog::get, fences, InstantSource.fixed(NOW));
    final ResourceQuotaController keeper =
            new ResourceQuotaController(catalog::get, fences, InstantSource.fixed(NOW), () -> 0);

    @BeforeEach
    void serve() {
        var lookup = new CatalogLookup(catalog::get);
        catalog.set(
                EngineFixture.builtInCatalog(
                        keys::objectStore,
                        NOW,
                        new ResourceQuotaAdmission(
                                lookup,
                                lookup,
                                keeper::recount,
                                fences::key,
                                LimitedResources.NONE)));
        new SystemObjectsBootstrap(catalog.get()).run();
    }

    @AfterEach
    void stop() {
        keeper.close();
    }

    void quota(String spec) {
        create("resourcequotas", named("q", spec), WriteOptions.DEFAULT);
        assertThat(reconciler.recalculate(NAMESPACE))
                .isEqualTo(ResourceQuotaReconciler.Outcome.COUNTED);
    }

    JsonNode used() {
        return used("q");
    }

    JsonNode used(String quota) {
        return resource("resourcequotas")
                .get(new NamespacedName(NAMESPACE, quota), "")
                .tree()
                .at("/status/used");
    }

    void pod(String name, String requests) {
        create(
                "pods",
                named(
                        name,
                        "{'containers':[{'name':'c','image':'i','resources':{'requests':%s}}]}"
                                .formatted(requests)),
                WriteOptions.DEFAULT);
    }

    void delete(String plural, String name) {
        GatewayWrites.deleteWithGrace(resource(plural), new NamespacedName(NAMESPACE, name), 0);
    }

    void create(String plural, String json, WriteOptions options) {
        create(plural, NAMESPACE, json, options);
    }

    void create(String plural, String namespace, String json, WriteOptions options) {
        ObjectNode object = tree(json);
        Resource resource = resource(plural);
        object.put("kind", resource.definition().kind().kind())
                .put("apiVersion", resource.definition().kind().apiVersion());
        resource.create(RequestContext.GATEWAY, namespace, object, options);
    }

    Resource resource(String plural) {
        String group = plural.equals("resourceclaims") ? "resource.k8s.io" : "";
        return catalog.get().find(new GroupVersionResource(group, "v1", plural)).orElseThrow();
    }

    static String named(String name, String spec) {
        return "{'metadata':{'name':'%s'},'spec':%s}".formatted(name, spec);
    }
}
