package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.QueryParameters;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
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
    protected final ObjectStores stores = type -> new KeyObjectStore(keys, type, System::nanoTime);
    protected final BuiltInKinds.Served served =
            BuiltInKinds.serve(
                    new ResourceDependencies(
                            new KindSchemas(schemas),
                            new AdmissionChain(List.of()),
                            () -> now,
                            new Random(7)),
                    stores,
                    ServiceNetwork.STANDARD,
                    Map.of());
    public final ResourceCatalog catalog = served.catalog();

    protected final Resource namespaces = resource("", "namespaces");
    protected final Resource configMaps = resource("", "configmaps");
    protected final Resource secrets = resource("", "secrets");
    protected final Resource leases = resource("coordination.k8s.io", "leases");
    protected final Resource events = resource("", "events");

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

    protected ApiObject create(Resource resource, String json) {
        return createIn(resource, "default", json);
    }

    protected ApiObject createIn(Resource resource, String namespace, String json) {
        return resource.create(RequestContext.GATEWAY, namespace, tree(json), WriteOptions.DEFAULT);
    }

    protected ApiObject update(Resource resource, ApiObject object, String json) {
        return resource.update(
                        RequestContext.GATEWAY, object.name(), "", tree(json), WriteOptions.DEFAULT)
                .object();
    }

    protected ApiObject patch(ApiObject object, PatchType type, String json) {
        return configMaps
                .patch(
                        RequestContext.GATEWAY,
                        object.name(),
                        "",
                        read(type, json),
                        WriteOptions.DEFAULT)
                .object();
    }

    protected ObjectPatch read(PatchType type, String json) {
        return new PatchReader(schemas)
                .read(
                        type,
                        json.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                        configMaps.definition().kind());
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
        try {
            return (ObjectNode) new ObjectMapper().readTree(json.replace('\'', '"'));
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    protected static void assertRefused(int code, String message, Runnable action) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refused -> {
                            assertThat(refused.status().message()).isEqualTo(message);
                            assertThat(refused.status().code()).isEqualTo(code);
                        });
    }
}
