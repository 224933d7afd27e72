package io.leme.gateway.kind.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.cache.PatientCaches;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ReadableRulesAdmission;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.storage.format.StorageEncoding;
import io.leme.gateway.storage.format.StorageFormat;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;

/// The engine and its caches on a store of the heap, whose values a test reads and writes as bytes.
final class StoreFixture implements AutoCloseable {
    static final ProtobufSchemas SCHEMAS = ProtobufSchemas.load();

    final HeapKeySpace keys = new HeapKeySpace();
    final CachedObjectStores caches;

    private final KindSchemas schemas = new KindSchemas(SCHEMAS);
    private final ResourceCatalog catalog;

    StoreFixture(StorageEncoding encoding) {
        this(encoding, ValueTransformer.IDENTITY);
    }

    StoreFixture(StorageEncoding encoding, ValueTransformer ofSecrets) {
        var format =
                new StorageFormat(
                        schemas,
                        resource ->
                                resource.resource().equals("secrets")
                                        ? ofSecrets
                                        : ValueTransformer.IDENTITY,
                        encoding);
        caches =
                new CachedObjectStores(
                        type -> new KeyObjectStore(keys, type, format, System::nanoTime),
                        PatientCaches.SETTINGS,
                        new MemoryBudget(1L << 30, System::nanoTime),
                        System::nanoTime);
        var admission =
                new AdmissionChain(List.of(new ReadableRulesAdmission(caches::firstReadError)));
        catalog =
                BuiltInKinds.catalog(
                        new ResourceDependencies(
                                schemas, admission, InstantSource.system(), new Random(7)),
                        caches);
        new SystemObjectsBootstrap(catalog).run();
    }

    /// In the version in which it is stored.
    Resource resource(String plural) {
        return catalog.all().stream()
                .filter(each -> each.definition().resource().resource().equals(plural))
                .findFirst()
                .orElseThrow();
    }

    Resource resourceOf(JsonNode object) {
        GroupVersionKind kind = GroupVersionKind.of((ObjectNode) object);
        return catalog.all().stream()
                .filter(each -> each.definition().kind().equals(kind))
                .findFirst()
                .orElseThrow();
    }

    /// Writes a value as another server would.
    void put(String key, byte[] value) {
        keys.put(
                key,
                value,
                keys.read(key).entries().stream()
                        .mapToLong(KeySpace.Entry::modRevision)
                        .findFirst()
                        .orElse(0));
    }

    /// @param json with single quotes
    void putJson(String key, String json) {
        put(key, JsonText.line(JsonText.compact(tree(json))));
    }

    byte[] value(String key) {
        return keys.read(key).entries().getFirst().value();
    }

    String text(String key) {
        return new String(value(key), StandardCharsets.ISO_8859_1);
    }

    ApiObject patch(
            Resource resource,
            NamespacedName name,
            String subresource,
            PatchType type,
            String json) {
        ObjectPatch patch =
                new PatchReader(SCHEMAS)
                        .read(type, JsonText.compact(parse(json)), resource.definition().kind());
        return GatewayWrites.patch(resource, name, subresource, patch);
    }

    /// Reads an object and writes it back, as `kubectl replace` does.
    ApiObject replace(Resource resource, NamespacedName name) {
        ObjectNode sent =
                new ObjectDecoder(schemas)
                        .decode(
                                BodyFormat.JSON,
                                resource.get(name, "").json(),
                                resource.definition().kind(),
                                FieldValidation.STRICT)
                        .object();
        return GatewayWrites.update(resource, name, "", sent);
    }

    /// The protobuf value of an object of any version.
    static byte[] protobuf(String json) {
        ObjectNode object = tree(json);
        return new ProtobufWriter(SCHEMAS)
                .writeStored(
                        JsonText.compact(object),
                        SCHEMAS.message(GroupVersionKind.of(object)).orElseThrow());
    }

    static ObjectNode tree(String json) {
        return (ObjectNode) parse(json);
    }

    static JsonNode parse(String json) {
        try {
            return JsonText.parseAny(SingleQuotedJson.bytes(json));
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    @Override
    public void close() {
        caches.close();
    }
}
