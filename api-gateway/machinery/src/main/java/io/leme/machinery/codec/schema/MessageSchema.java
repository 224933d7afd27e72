package io.leme.machinery.codec.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The schema of a structure that is defined by a protobuf message, with the mapping of its wire
/// fields to JSON fields.
public final class MessageSchema implements ObjectSchema {
    /// The type fields of an object, which its protobuf message does not contain.
    private static final List<FieldSchema> ENVELOPE =
            Stream.of("apiVersion", "kind").map(MessageSchema::text).toList();

    private final Descriptor message;
    private final ProtobufSchemas schemas;
    private final boolean atomic;

    /// Created on first use, because messages may contain themselves. Concurrent threads create
    /// equal lists.
    private volatile @Nullable List<WireField> wire;

    private volatile @Nullable Map<String, FieldSchema> fields;

    MessageSchema(Descriptor message, ProtobufSchemas schemas) {
        this.message = message;
        this.schemas = schemas;
        this.atomic = schemas.isAtomic(message);
    }

    /// A protobuf field and its JSON form.
    ///
    /// @param descriptor the protobuf field
    /// @param schema JSON form; the name of an inlined field is not used
    /// @param inline whether the fields of its message are inlined into the owner
    /// @param dropsEmpty whether an empty structure is omitted in JSON (`omitzero`)
    public record WireField(
            FieldDescriptor descriptor, FieldSchema schema, boolean inline, boolean dropsEmpty) {}

    @Override
    public String name() {
        return message.getFullName();
    }

    @Override
    public boolean isAtomic() {
        return atomic;
    }

    public Descriptor descriptor() {
        return message;
    }

    @Override
    public Map<String, FieldSchema> fields() {
        Map<String, FieldSchema> known = fields;
        if (known == null) {
            known = jsonFields();
            fields = known;
        }
        return known;
    }

    /// In the order of the protobuf definition.
    public List<WireField> wireFields() {
        List<WireField> known = wire;
        if (known == null) {
            known = message.getFields().stream().map(this::wireField).toList();
            wire = known;
        }
        return known;
    }

    private Map<String, FieldSchema> jsonFields() {
        Map<String, FieldSchema> all = new LinkedHashMap<>();
        List<WireField> inlined = new ArrayList<>();
        for (WireField field : wireFields()) {
            if (field.inline()) {
                inlined.add(field);
            } else {
                all.put(field.schema().name(), field.schema());
            }
        }
        for (WireField field : inlined) {
            if (field.schema().type() instanceof FieldType.Structure(ObjectSchema inner)) {
                inner.fields().forEach(all::putIfAbsent);
            }
        }
        if (schemas.isObject(message)) {
            ENVELOPE.forEach(field -> all.put(field.name(), field));
        }
        return Collections.unmodifiableMap(all);
    }

    private static FieldSchema text(String name) {
        return new FieldSchema(
                name,
                FieldType.Scalar.STRING,
                FieldSchema.MergeRule.REPLACE,
                new OwnershipGranularity.Whole(),
                "",
                false);
    }

    private WireField wireField(FieldDescriptor field) {
        JsonFieldTags.Field facts = schemas.facts(field);
        FieldSchema schema =
                new FieldSchema(
                        facts.valueOf("json").orElse(field.getName()),
                        type(field),
                        mergeRule(facts),
                        ownership(field, facts),
                        facts.valueOf("default").orElse(""),
                        keepsZero(field, facts));
        return new WireField(field, schema, facts.has("inline"), facts.has("omitzero"));
    }

    /// Go's JSON encoder never omits a structure. That includes scalar types which are messages,
    /// such as quantities.
    private static boolean keepsZero(FieldDescriptor field, JsonFieldTags.Field facts) {
        boolean structure =
                !field.isRepeated() && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        return structure || facts.has("pointer") || facts.has("always");
    }

    private static FieldSchema.MergeRule mergeRule(JsonFieldTags.Field facts) {
        Optional<String> key = facts.valueOf("merge");
        return new FieldSchema.MergeRule(key.isPresent() || facts.has("merge"), key);
    }

    private OwnershipGranularity ownership(FieldDescriptor field, JsonFieldTags.Field facts) {
        if (facts.has("atomic")) {
            return new OwnershipGranularity.Whole();
        }
        if (facts.has("set")) {
            return new OwnershipGranularity.ByValue();
        }
        Optional<String> keys = facts.valueOf("keys");
        if (keys.isPresent()) {
            return new OwnershipGranularity.ByKey(List.of(keys.get().split(",")));
        }
        return switch (type(field)) {
            case FieldType.MapOf _ -> new OwnershipGranularity.ByField();
            case FieldType.Structure(ObjectSchema inner) when !inner.isAtomic() ->
                    new OwnershipGranularity.ByField();
            case FieldType.Structure _, FieldType.Scalar _ -> new OwnershipGranularity.Whole();
            case FieldType.ListOf _, FieldType.Anything _ -> new OwnershipGranularity.Whole();
        };
    }

    private FieldType type(FieldDescriptor field) {
        if (field.isMapField()) {
            return new FieldType.MapOf(single(field.getMessageType().findFieldByName("value")));
        }
        return field.isRepeated() ? new FieldType.ListOf(single(field)) : single(field);
    }

    private FieldType single(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> FieldType.Scalar.INT32;
            case LONG -> FieldType.Scalar.INT64;
            case FLOAT, DOUBLE -> FieldType.Scalar.NUMBER;
            case BOOLEAN -> FieldType.Scalar.BOOLEAN;
            case STRING, ENUM -> FieldType.Scalar.STRING;
            case BYTE_STRING -> FieldType.Scalar.BYTES;
            case MESSAGE -> structure(field.getMessageType());
        };
    }

    /// Maps messages that are scalars in JSON, and messages that only wrap a list.
    private FieldType structure(Descriptor type) {
        return switch (type.getFullName()) {
            case "k8s.io.apimachinery.pkg.apis.meta.v1.Time" -> FieldType.Scalar.TIME;
            case "k8s.io.apimachinery.pkg.apis.meta.v1.MicroTime" -> FieldType.Scalar.MICRO_TIME;
            case "k8s.io.apimachinery.pkg.apis.meta.v1.Duration" -> FieldType.Scalar.DURATION;
            case "k8s.io.apimachinery.pkg.api.resource.Quantity" -> FieldType.Scalar.QUANTITY;
            case "k8s.io.apimachinery.pkg.util.intstr.IntOrString" ->
                    FieldType.Scalar.INT_OR_STRING;
            case "k8s.io.apimachinery.pkg.runtime.RawExtension",
                    "k8s.io.apimachinery.pkg.apis.meta.v1.FieldsV1",
                    "k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1beta1.JSON",
                    "k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1beta1.JSONSchemaProps",
                    "k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSON",
                    "k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps" ->
                    new FieldType.Anything();
            case "k8s.io.api.authentication.v1.AttestationValue",
                    "k8s.io.api.authentication.v1.ExtraValue",
                    "k8s.io.api.authorization.v1.ExtraValue",
                    "k8s.io.api.certificates.v1.ExtraValue",
                    "k8s.io.api.certificates.v1beta1.ExtraValue",
                    "k8s.io.apimachinery.pkg.apis.meta.v1.Verbs" ->
                    new FieldType.ListOf(FieldType.Scalar.STRING);
            default -> new FieldType.Structure(schemas.schema(type));
        };
    }
}
