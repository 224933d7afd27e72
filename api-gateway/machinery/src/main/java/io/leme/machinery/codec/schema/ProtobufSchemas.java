package io.leme.machinery.codec.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Schemas of the built-in kinds, created from protobuf descriptors on first use.
///
/// Threads: any.
public final class ProtobufSchemas implements SchemaCatalog {
    private final KubernetesDescriptors descriptors = new KubernetesDescriptors();
    private final JsonFieldTags facts = JsonFieldTags.load();
    private final Map<String, MessageSchema> schemas = new ConcurrentHashMap<>();

    /// The schemas that were found, because each request looks up its kind several times.
    private final Map<GroupVersionKind, MessageSchema> found = new ConcurrentHashMap<>();

    private ProtobufSchemas() {}

    /// Reads the tables that are built into this program.
    public static ProtobufSchemas load() {
        return new ProtobufSchemas();
    }

    @Override
    public Optional<ObjectSchema> find(GroupVersionKind kind) {
        return message(kind).map(message -> message);
    }

    /// Like [#find], with the protobuf mapping.
    public Optional<MessageSchema> message(GroupVersionKind kind) {
        MessageSchema known = found.get(kind);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<MessageSchema> schema = descriptors.find(kind).map(this::schema);
        schema.ifPresent(each -> found.put(kind, each));
        return schema;
    }

    /// The schema of a nested message.
    MessageSchema schema(Descriptor message) {
        return schemas.computeIfAbsent(
                message.getFullName(), _ -> new MessageSchema(message, this));
    }

    boolean isAtomic(Descriptor message) {
        return facts.of(message.getFullName() + ".*").has("atomic");
    }

    /// Whether structures of this type are whole objects wherever they are.
    boolean isObject(Descriptor message) {
        return facts.of(message.getFullName() + ".*").has("object");
    }

    JsonFieldTags.Field facts(FieldDescriptor field) {
        return facts.of(field.getFullName());
    }
}
