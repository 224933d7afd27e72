package io.leme.gateway.kind;

import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.config.Activity;
import io.leme.gateway.kind.custom.CustomResourceDefinitionController;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.webhook.NoServices;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.QueryParameters;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;

/// The engine with the strategies of the built-in kinds, on a store of the heap.
public abstract class EngineFixture {
    public static final Instant NOW = Instant.parse("2026-11-23T01:02:03.456Z");
    protected static final WriteOptions DRY_RUN =
            new WriteOptions(true, "", FieldValidation.WARN, false);

    /// The time of the engine's clock.
    private Instant now = NOW;

    protected final ProtobufSchemas schemas = SharedSchemas.BUILT_IN;
    protected final HeapKeySpace keys = new HeapKeySpace();
    protected final ObjectStores stores = keys::objectStore;
    protected final BuiltInKinds.Served served =
            BuiltInKinds.serve(dependencies(() -> now), stores, ServiceNetwork.STANDARD, Map.of());
    public final ResourceCatalog catalog = served.catalog();

    protected final Resource namespaces = resource("", "namespaces");
    protected final Resource configMaps = resource("", "configmaps");
    protected final Resource secrets = resource("", "secrets");
    protected final Resource leases = resource("coordination.k8s.io", "leases");
    protected final Resource events = resource("", "events");

    /// The built-in kinds with these admission plugins and a fixed clock.
    public static ResourceCatalog builtInCatalog(
            ObjectStores stores, Instant now, AdmissionPlugin... plugins) {
        return BuiltInKinds.catalog(dependencies(InstantSource.fixed(now), plugins), stores);
    }

    private static ResourceDependencies dependencies(
            InstantSource clock, AdmissionPlugin... plugins) {
        return new ResourceDependencies(
                new KindSchemas(SharedSchemas.BUILT_IN),
                new AdmissionChain(List.of(plugins)),
                clock,
                new Random(7));
    }

    /// @param published receives each new catalog of built-in and custom kinds
    protected CustomResourceDefinitionController serveCustomKinds(
            Consumer<ResourceCatalog> published) {
        return CustomResourceDefinitionController.start(
                catalog,
                served.dependencies(),
                stores,
                new NoServices(),
                published,
                Activity.STANDARD);
    }

    protected void advance(Duration time) {
        now = now.plus(time);
    }

    @BeforeEach
    protected void bootstrap() {
        new SystemObjectsBootstrap(catalog).run();
    }

    protected boolean hasDefaultAccount(String namespace) {
        return names(resource("", "serviceaccounts").list(namespace, ListOptions.ALL))
                .contains("default");
    }

    protected Resource resource(String group, String plural) {
        return catalog.find(new GroupVersionResource(group, "v1", plural)).orElseThrow();
    }

    /// @param title in the form of [#titleOf]
    Resource resourceTitled(String title) {
        return catalog.all().stream()
                .filter(each -> titleOf(each).equals(title))
                .findFirst()
                .orElseThrow();
    }

    /// `GROUP/VERSION PLURAL`, as files of cases name a resource.
    static String titleOf(Resource resource) {
        return resource.definition().kind().groupVersion()
                + " "
                + resource.definition().resource().resource();
    }

    protected ApiObject create(Resource resource, String json) {
        return createIn(resource, "default", json);
    }

    protected ApiObject createIn(Resource resource, String namespace, String json) {
        return GatewayWrites.create(resource, namespace, tree(json));
    }

    protected ApiObject update(Resource resource, ApiObject object, String json) {
        return GatewayWrites.update(resource, object.name(), "", tree(json));
    }

    protected ApiObject patch(ApiObject object, PatchType type, String json) {
        return GatewayWrites.patch(configMaps, object.name(), "", read(type, json));
    }

    protected ApiObject mergePatch(
            Resource resource, NamespacedName name, String subresource, String json) {
        return GatewayWrites.patch(resource, name, subresource, read(PatchType.MERGE_PATCH, json));
    }

    protected ObjectPatch read(PatchType type, String json) {
        return new PatchReader(schemas)
                .read(type, SingleQuotedJson.bytes(json), configMaps.definition().kind());
    }

    protected static ListOptions select(String fields) {
        return ListOptions.forList(parameters(Map.of("fieldSelector", fields)));
    }

    protected static QueryParameters parameters(Map<String, String> parameters) {
        return name -> Optional.ofNullable(parameters.get(name)).stream().toList();
    }

    protected static NamespacedName name(String namespace, String name) {
        return new NamespacedName(namespace, name);
    }

    protected static List<String> names(ResourceList list) {
        return list.items().stream().map(object -> object.meta().name()).toList();
    }

    protected static ObjectNode tree(String json) {
        return SingleQuotedJson.tree(json);
    }

    protected static void assertRefused(int code, String message, Runnable action) {
        ApiStatus refused = refusalOf(action::run);
        assertThat(refused.message()).isEqualTo(message);
        assertThat(refused.code()).isEqualTo(code);
    }
}
