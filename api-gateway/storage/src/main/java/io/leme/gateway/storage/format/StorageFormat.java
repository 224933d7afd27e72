package io.leme.gateway.storage.format;

import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// How the objects of all types are stored.
///
/// Threads: any.
public final class StorageFormat {
    private static final String DEFINITIONS_GROUP = "apiextensions.k8s.io";

    private final KindSchemas schemas;
    private final Function<GroupResource, ValueTransformer> transformers;
    private final StorageEncoding encoding;
    private final ProtobufWriter protobuf;
    private final Map<GroupResource, ObjectValues> builtInValues = new ConcurrentHashMap<>();

    /// @param schemas of the stored kinds
    /// @param transformers returns the transformer of a resource; called when a store is opened
    /// @param encoding of written values
    public StorageFormat(
            KindSchemas schemas,
            Function<GroupResource, ValueTransformer> transformers,
            StorageEncoding encoding) {
        this.schemas = schemas;
        this.transformers = transformers;
        this.encoding = encoding;
        this.protobuf = new ProtobufWriter(schemas.builtIn());
    }

    /// The values of one type.
    public ObjectValues of(StoredType type) {
        boolean custom = !type.definitionKey().isEmpty();
        var values =
                new ObjectValues(
                        type,
                        codec(type, custom),
                        transformers.apply(type.resource()),
                        custom
                                ? transformers.apply(
                                        new GroupResource(
                                                DEFINITIONS_GROUP, "customresourcedefinitions"))
                                : ValueTransformer.IDENTITY);
        if (!custom) {
            builtInValues.put(type.resource(), values);
        }
        return values;
    }

    /// Decrypts and decodes a value from the history. A custom object stays as it was stored, so it
    /// needs neither its definition nor a webhook.
    ///
    /// @return JSON, unless the value of a custom object is damaged
    /// @throws IOException if the value can't be read
    public byte[] pastJson(GroupResource resource, String key, byte[] value) throws IOException {
        ObjectValues builtIn = builtInValues.get(resource);
        return builtIn == null
                ? transformers.apply(resource).fromStorage(key, value).value()
                : builtIn.json(key, value);
    }

    /// The gateway's own allocations have more fields than the message `RangeAllocation`.
    private ObjectCodec codec(StoredType type, boolean custom) {
        Optional<MessageSchema> message =
                custom ? Optional.empty() : schemas.builtIn().message(type.kind());
        ObjectCodec builtIn =
                message.map(each ->
                                new BuiltInCodec(type, each, schemas, protobuf, encodingOf(type)))
                        .orElse(null);
        return builtIn == null || type.kind().kind().equals("RangeAllocation")
                ? new JsonCodec(type.kind(), OpenSchema.withMetadata(schemas), builtIn)
                : builtIn;
    }

    /// kube-apiserver stores the kinds of its two extension groups as JSON, whatever its flag says.
    static boolean hasProtobufValues(GroupVersionKind kind) {
        return !kind.group().equals(DEFINITIONS_GROUP)
                && !kind.group().equals("apiregistration.k8s.io");
    }

    private StorageEncoding encodingOf(StoredType type) {
        return hasProtobufValues(type.kind()) ? encoding : StorageEncoding.JSON;
    }
}
