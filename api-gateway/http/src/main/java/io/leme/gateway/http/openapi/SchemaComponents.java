package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.leme.machinery.apiclient.CompactTree;
import io.leme.machinery.codec.schema.JsonFieldTags;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;

/// The component schemas of a document by name, including all schemas that they refer to.
///
/// The names are those of Kubernetes' own documents, since clients display their last part. Methods
/// that add a schema return a reference to it.
final class SchemaComponents {
    static final String KINDS = "x-kubernetes-group-version-kind";
    static final GroupVersion CORE = new GroupVersion("", "v1");

    private static final GroupVersion META = new GroupVersion("meta.k8s.io", "v1");

    private final ProtobufSchemas builtIn;
    private final JsonFieldTags tags;
    private final SchemaDescriptions descriptions;
    private final MessageComponent messages;
    private final ObjectNode components = JsonNodeFactory.instance.objectNode();

    SchemaComponents(ProtobufSchemas builtIn, JsonFieldTags tags, SchemaDescriptions descriptions) {
        this.builtIn = builtIn;
        this.tags = tags;
        this.descriptions = descriptions;
        this.messages = new MessageComponent(tags, descriptions, this::add);
    }

    /// All schemas, by name.
    ObjectNode toJson() {
        return components;
    }

    SchemaDescriptions descriptions() {
        return descriptions;
    }

    /// Adds a finished schema.
    ObjectNode add(String name, ObjectNode schema) {
        components.set(name, schema);
        return reference(name);
    }

    private ObjectNode add(Descriptor message) {
        String name = componentName(message);
        if (!components.has(name)) {
            // The name is taken first, because messages may contain themselves.
            ObjectNode schema = components.putObject(name);
            schema.setAll(messages.of(message));
            if (tags.of(message.getFullName() + ".*").has("kind")) {
                addTypeFields(schema);
                markAs(schema, CORE.kind(message.getName()));
            }
        }
        return reference(name);
    }

    /// Adds a built-in kind.
    ObjectNode addKind(GroupVersionKind kind) {
        return addKind(builtIn.message(kind).orElseThrow().descriptor(), kind);
    }

    private ObjectNode addKind(Descriptor message, GroupVersionKind kind) {
        ObjectNode reference = add(message);
        ObjectNode schema = components.withObjectProperty(componentName(message));
        if (!schema.has(KINDS) && !kind.kind().equals("WatchEvent")) {
            addTypeFields(schema);
        }
        markAs(schema, kind);
        return reference;
    }

    /// Adds a kind that all groups share, such as `Status`.
    ///
    /// @param within the group and version that its objects may name beside `v1`
    ObjectNode addSharedKind(String kind, GroupVersion within) {
        addKind(meta(kind), CORE.kind(kind));
        return addKind(meta(kind), within.kind(kind));
    }

    /// Adds the schema of the body of a PATCH.
    ObjectNode addPatch() {
        return add(meta("Patch"));
    }

    /// Adds `apiVersion`, `kind` and `metadata` to a schema.
    ///
    /// @param like message of `meta.k8s.io` whose metadata the objects have
    void addEnvelope(ObjectNode schema, String like) {
        addTypeFields(schema);
        FieldDescriptor field = meta(like).findFieldByName("metadata");
        ObjectNode metadata = descriptions.of(field);
        metadata.putArray("allOf").add(add(field.getMessageType()));
        schema.withObjectProperty("properties").set("metadata", metadata);
    }

    /// Makes the properties of a schema compact, because a document may have a thousand large ones.
    static ObjectNode compacted(ObjectNode schema) {
        var interner = new CompactTree.Interner();
        schema.path("properties")
                .properties()
                .forEach(each -> each.setValue(interner.copy(each.getValue())));
        return schema;
    }

    /// Marks a schema as that of a kind.
    static void markAs(ObjectNode schema, GroupVersionKind kind) {
        ArrayNode kinds = schema.withArrayProperty(KINDS);
        ObjectNode added = kindToJson(kind);
        if (kinds.valueStream().noneMatch(added::equals)) {
            kinds.add(added);
        }
    }

    static ObjectNode kindToJson(GroupVersionKind kind) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("group", kind.group())
                .put("kind", kind.kind())
                .put("version", kind.version());
    }

    private void addTypeFields(ObjectNode schema) {
        for (FieldDescriptor field : meta("TypeMeta").getFields()) {
            schema.withObjectProperty("properties")
                    .set(field.getName(), descriptions.of(field).put("type", "string"));
        }
    }

    private Descriptor meta(String name) {
        return builtIn.message(META.kind(name)).orElseThrow().descriptor();
    }

    private static ObjectNode reference(String name) {
        return JsonNodeFactory.instance.objectNode().put("$ref", "#/components/schemas/" + name);
    }

    /// Converts `k8s.io.kube_aggregator.X` to `io.k8s.kube-aggregator.X`.
    private static String componentName(Descriptor message) {
        return message.getFullName().replace("k8s.io.", "io.k8s.").replace('_', '-');
    }
}
