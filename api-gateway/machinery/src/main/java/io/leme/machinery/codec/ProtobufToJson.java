package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.leme.common.syntax.GoDuration;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.format.Quantity;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;

/// Converts protobuf messages into the object trees that the same objects have in JSON.
///
/// Go's protobuf encoder writes every non-pointer field, including zeros, while its JSON encoder
/// omits most of them. Zeros of scalars are therefore dropped, unless the table `json-facts.txt`
/// says that they are significant.
final class ProtobufToJson {
    private static final int INT_OR_STRING_IS_TEXT = 1;

    private final boolean stored;

    /// @param stored whether the messages come from the store. Their unknown fields are kept, and
    ///   the limits of request bodies don't apply.
    ProtobufToJson(boolean stored) {
        this.stored = stored;
    }

    /// The member of a tree that has the unknown fields of a stored message, in base64. It names
    /// the message, because inlined messages share one structure.
    static String unknownMember(MessageSchema schema) {
        return "$" + schema.name();
    }

    /// Adds the fields of a message to an object.
    void fill(ObjectNode object, DynamicMessage message, MessageSchema schema) {
        for (MessageSchema.WireField field : schema.wireFields()) {
            FieldDescriptor descriptor = field.descriptor();
            if (descriptor.isRepeated()) {
                repeated(object, message, field);
            } else if (message.hasField(descriptor)) {
                single(object, message.getField(descriptor), field);
            }
        }
        if (stored && hasUnknownFields(message)) {
            byte[] unknown = message.getUnknownFields().toByteArray();
            object.put(unknownMember(schema), Base64.getEncoder().encodeToString(unknown));
        }
    }

    /// The library counts a known field with another wire type as unknown, whereas Go refuses it.
    private static boolean hasUnknownFields(DynamicMessage message) {
        if (message.getUnknownFields().isEmpty()) {
            return false;
        }
        for (int number : message.getUnknownFields().asMap().keySet()) {
            FieldDescriptor known = message.getDescriptorForType().findFieldByNumber(number);
            if (known != null) {
                throw new SchemaPruning.MistypedException(
                        "wrong wire type of " + known.getFullName());
            }
        }
        return true;
    }

    private void repeated(
            ObjectNode object, DynamicMessage message, MessageSchema.WireField field) {
        FieldDescriptor descriptor = field.descriptor();
        int count = message.getRepeatedFieldCount(descriptor);
        if (count == 0) {
            return;
        }

        String name = field.schema().name();
        switch (field.schema().type()) {
            case FieldType.MapOf(FieldType valueType) -> {
                ObjectNode map = object.putObject(name);
                for (int i = 0; i < count; i++) {
                    DynamicMessage entry = (DynamicMessage) message.getRepeatedField(descriptor, i);
                    List<FieldDescriptor> parts = descriptor.getMessageType().getFields();
                    map.set(
                            String.valueOf(entry.getField(parts.get(0))),
                            value(entry.getField(parts.get(1)), valueType));
                }
            }
            case FieldType.ListOf(FieldType elementType) -> {
                ArrayNode list = object.putArray(name);
                for (int i = 0; i < count; i++) {
                    list.add(value(message.getRepeatedField(descriptor, i), elementType));
                }
            }
            case FieldType.Scalar scalar -> throw unexpectedShape(name);
            case FieldType.Anything anything -> throw unexpectedShape(name);
            case FieldType.Structure structure -> throw unexpectedShape(name);
        }
    }

    private void single(ObjectNode object, Object value, MessageSchema.WireField field) {
        if (field.inline()
                && field.schema().type() instanceof FieldType.Structure(ObjectSchema inner)) {
            fill(object, (DynamicMessage) value, (MessageSchema) inner);
            return;
        }
        if (!field.schema().keepsZero() && isZero(value)) {
            return;
        }
        if (field.dropsEmpty()
                && value instanceof DynamicMessage empty
                && isEmpty(empty)
                && !(stored && hasUnknownFields(empty))) {
            return;
        }
        object.set(field.schema().name(), value(value, field.schema().type()));
    }

    private JsonNode value(Object value, FieldType type) {
        return switch (type) {
            case FieldType.Scalar scalar -> scalar(value, scalar);
            case FieldType.Anything anything -> raw((DynamicMessage) value);
            case FieldType.Structure(ObjectSchema inner) -> {
                ObjectNode object = JsonNodeFactory.instance.objectNode();
                fill(object, (DynamicMessage) value, (MessageSchema) inner);
                yield object;
            }
            case FieldType.ListOf(FieldType elementType) ->
                    wrappedList((DynamicMessage) value, elementType);
            case FieldType.MapOf map -> throw unexpectedShape("a map inside of a list or map");
        };
    }

    private static JsonNode scalar(Object value, FieldType.Scalar type) {
        return switch (type) {
            case STRING -> TextNode.valueOf(String.valueOf(value));
            case INT32 -> IntNode.valueOf((Integer) value);
            case INT64 -> whole((Long) value);
            case NUMBER -> RawJson.finite(((Number) value).doubleValue());
            case BOOLEAN -> BooleanNode.valueOf((Boolean) value);
            case BYTES ->
                    TextNode.valueOf(
                            Base64.getEncoder().encodeToString(((ByteString) value).toByteArray()));
            case TIME, MICRO_TIME -> time((DynamicMessage) value, type);
            case DURATION -> TextNode.valueOf(GoDuration.format(number((DynamicMessage) value, 1)));
            case QUANTITY -> quantity((DynamicMessage) value);
            case INT_OR_STRING -> intOrString((DynamicMessage) value);
        };
    }

    /// The same node type that the JSON parser creates: small numbers are `IntNode`s, whatever the
    /// width of their field.
    private static JsonNode whole(long value) {
        return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
    }

    /// Go parses a quantity while it reads the message, and one without a text is zero.
    private static JsonNode quantity(DynamicMessage message) {
        boolean hasText = message.hasField(message.getDescriptorForType().findFieldByNumber(1));
        String text = hasText ? text(message, 1) : "0";
        return TextNode.valueOf(
                Quantity.canonical(text)
                        .orElseThrow(
                                () -> new SchemaPruning.MistypedException(Quantity.problem(text))));
    }

    /// A time without seconds and nanoseconds is Go's zero time, which is null in JSON.
    private static JsonNode time(DynamicMessage message, FieldType.Scalar type) {
        if (isEmpty(message)) {
            return NullNode.instance;
        }

        try {
            Instant time = Instant.ofEpochSecond(number(message, 1), number(message, 2));
            return TextNode.valueOf(
                    type == FieldType.Scalar.TIME
                            ? KubernetesTime.seconds(time)
                            : KubernetesTime.microseconds(time));
        } catch (DateTimeException | ArithmeticException outOfRange) {
            throw new SchemaPruning.MistypedException("a time is out of range");
        }
    }

    private static JsonNode intOrString(DynamicMessage message) {
        return number(message, 1) == INT_OR_STRING_IS_TEXT
                ? TextNode.valueOf(text(message, 3))
                : IntNode.valueOf((int) number(message, 2));
    }

    /// Raw JSON inside a message.
    private JsonNode raw(DynamicMessage message) {
        if (message.getDescriptorForType().getName().equals("JSONSchemaProps")) {
            return RawJson.shallow(JsonSchemaPropsCodec.json(message));
        }
        ByteString bytes =
                (ByteString) message.getField(message.getDescriptorForType().findFieldByNumber(1));
        if (!stored || bytes.isEmpty()) {
            return RawJson.parse(bytes);
        }
        try {
            return JsonText.parseAny(bytes.toByteArray());
        } catch (IOException notJson) {
            throw new SchemaPruning.MistypedException("a raw value is not JSON");
        }
    }

    private ArrayNode wrappedList(DynamicMessage message, FieldType elementType) {
        FieldDescriptor items = message.getDescriptorForType().findFieldByNumber(1);
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (int i = 0; i < message.getRepeatedFieldCount(items); i++) {
            list.add(value(message.getRepeatedField(items, i), elementType));
        }
        return list;
    }

    private static boolean isEmpty(DynamicMessage message) {
        return message.getAllFields().values().stream().allMatch(ProtobufToJson::isZero);
    }

    private static boolean isZero(Object value) {
        return switch (value) {
            case String text -> text.isEmpty();
            case Number number -> number.doubleValue() == 0;
            case Boolean flag -> !flag;
            case ByteString bytes -> bytes.isEmpty();
            default -> false;
        };
    }

    private static long number(DynamicMessage message, int field) {
        FieldDescriptor descriptor = message.getDescriptorForType().findFieldByNumber(field);
        return ((Number) message.getField(descriptor)).longValue();
    }

    private static String text(DynamicMessage message, int field) {
        FieldDescriptor descriptor = message.getDescriptorForType().findFieldByNumber(field);
        return String.valueOf(message.getField(descriptor));
    }

    private static IllegalStateException unexpectedShape(String name) {
        return new IllegalStateException("no such shape in the descriptors: " + name);
    }
}
