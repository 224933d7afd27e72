package io.leme.gateway.storage.format;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts between the objects of one type and their values. A value has no resourceVersion, which
/// is the revision of its key.
///
/// Threads: any.
public final class ObjectValues {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectValues.class);

    /// The most unreadable values that the log names; the errors of requests name all.
    private static final int MAX_LOGGED_VALUES = 1000;

    private final StoredType type;
    private final ObjectCodec codec;
    private final ValueTransformer transformer;
    private final ValueTransformer definitionTransformer;
    private final OwnWrites ownWrites = new OwnWrites();
    private final Set<ApiObject.ReadError> logged = ConcurrentHashMap.newKeySet();

    /// Null to log the values that can't be read. Set before the instance is shared.
    private @Nullable Runnable onUnreadable;

    ObjectValues(
            StoredType type,
            ObjectCodec codec,
            ValueTransformer transformer,
            ValueTransformer definitionTransformer) {
        this.type = type;
        this.codec = codec;
        this.transformer = transformer;
        this.definitionTransformer = definitionTransformer;
    }

    /// Values that are plain JSON, of which no schema is known.
    public static ObjectValues ofJson(StoredType type) {
        return new ObjectValues(
                type,
                new JsonCodec(type.kind(), OpenSchema.WITHOUT_FIELDS, null),
                ValueTransformer.IDENTITY,
                ValueTransformer.IDENTITY);
    }

    /// The same values, for reads of the history. A value with a retired encryption key is expected
    /// there, so it is not logged.
    public ObjectValues reportingTo(Runnable unreadable) {
        var past = new ObjectValues(type, codec, transformer, definitionTransformer);
        past.onUnreadable = unreadable;
        return past;
    }

    /// The JSON in a value.
    byte[] json(String key, byte[] value) throws IOException {
        return codec.decode(transformer.fromStorage(key, value).value()).json();
    }

    /// @param value taken over
    /// @throws ApiException if the value may be readable later, such as while a key service is down
    public DecodedValue read(String key, byte[] value, long revision) {
        ValueTransformer.Plain plain;
        try {
            plain = transformer.fromStorage(key, value);
        } catch (IOException failure) {
            return unreadable(
                    key,
                    revision,
                    "data from the storage is not transformable",
                    failure.getMessage());
        }
        try {
            ObjectCodec.Content content = codec.decode(plain.value());
            ApiObject object = ApiObject.stored(type.nameOf(key), content.json(), revision);
            return new DecodedValue(
                    content.unknown() == null ? object : object.hidingFields(),
                    plain.value(),
                    content.unknown(),
                    plain.stale() || content.outdated());
        } catch (IOException failure) {
            return unreadable(key, revision, "object not decodable", failure.getMessage());
        } catch (RuntimeException failure) {
            if (failure instanceof ApiException refusal
                    && refusal.is(StatusReason.TOO_MANY_REQUESTS)) {
                throw failure;
            }
            // Conversions and defaults expect valid objects, and a cache has to outlive any value.
            return unreadable(
                    key,
                    revision,
                    "object not decodable",
                    "it can't be converted: " + failure.getClass().getSimpleName());
        }
    }

    private DecodedValue unreadable(String key, long revision, String step, @Nullable String why) {
        var error =
                new ApiObject.ReadError(
                        key,
                        ("StorageError: corrupt object, Code: 7, Key: %s, ResourceVersion: 0,"
                                        + " AdditionalErrorMsg: %s revision=%d: %s")
                                .formatted(key, step, revision, why));
        if (onUnreadable != null) {
            onUnreadable.run();
        } else if (logged.size() < MAX_LOGGED_VALUES && logged.add(error)) {
            LOG.error("Can't read the value of {} at revision {}: {}", key, revision, why);
        }
        return new DecodedValue(
                nameOnly(key, revision).unreadable(error), new byte[0], null, false);
    }

    /// Stands for an object whose content is not known.
    public ApiObject nameOnly(String key, long revision) {
        NamespacedName name = type.nameOf(key);
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", type.kind().kind()).put("apiVersion", type.kind().apiVersion());
        ObjectMeta.of(object).set("name", name.name());
        ObjectMeta.of(object).set("namespace", name.namespace());
        return ApiObject.own(object, revision);
    }

    /// The object at [StoredType#definitionKey()], in the version in which it is stored.
    ///
    /// @throws ApiException InternalError if it can't be read
    public ObjectNode readDefinition(String key, byte[] value) {
        try {
            return StoredKind.parse(definitionTransformer.fromStorage(key, value).value());
        } catch (IOException failure) {
            throw ApiErrors.internal(
                    "can't read the value of %s: %s".formatted(key, failure.getMessage()));
        }
    }

    /// @param object must not be changed by the caller any more
    /// @param replaced null if there is no value, or if it is known to have no unknown fields
    public NewValue prepare(
            NamespacedName name, ObjectNode object, @Nullable DecodedValue replaced) {
        UnknownFields unknown = replaced == null ? null : replaced.unknown();
        byte[] json = text(object);
        Optional<byte[]> plain = codec.encode(object, json, unknown);
        if (plain.isPresent()) {
            return readBack(name, plain.get(), unknown);
        }
        codec.ownJson().remember(json);
        return new NewValue(name, object, json, json, null);
    }

    /// The same object in an encoding that takes less room; empty if there is none.
    public Optional<NewValue> smaller(NewValue value) {
        return codec.encodeSmaller(value.tree(), value.unknown())
                .map(plain -> readBack(value.name(), plain, value.unknown()));
    }

    /// The writer has to get the same object as all readers, and protobuf does not tell an empty
    /// list from none.
    private NewValue readBack(NamespacedName name, byte[] plain, @Nullable UnknownFields unknown) {
        try {
            byte[] json = codec.decode(plain).json();
            return new NewValue(name, JsonText.parseStored(json), json, plain, unknown);
        } catch (IOException failure) {
            throw ApiErrors.internal("the object can't be stored: " + failure.getMessage());
        }
    }

    /// The bytes for the store. If they are not written, the caller removes them from [#ownWrites].
    ///
    /// @throws ApiException if no value can be stored at present
    public byte[] toStorage(String key, NewValue value) {
        byte[] stored = transformer.toStorage(key, value.plain());
        if (value.unknown() == null && codec.ownJson().hasOwnForm(value.json())) {
            ownWrites.add(key, stored, value);
        }
        return stored;
    }

    public ValueTransformer transformer() {
        return transformer;
    }

    public OwnWrites ownWrites() {
        return ownWrites;
    }

    /// @param object modified: its resourceVersion is removed
    static byte[] text(ObjectNode object) {
        ObjectMeta.of(object).set("resourceVersion", "");
        return JsonText.compact(object);
    }
}
