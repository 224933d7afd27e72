package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.leme.machinery.codec.FieldsByNumber.Field;
import io.leme.machinery.codec.FieldsByNumber.Shape;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.codec.syntax.TreeMeter;
import io.leme.machinery.codec.syntax.WholeNumbers;
import java.io.IOException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Reads a protobuf message, in one pass, into the tree that the same object has in JSON.
///
/// Go's protobuf encoder writes every non-pointer field, including zeros, while its JSON encoder
/// omits most of them. Zeros of scalars are therefore dropped, unless the table `json-facts.txt`
/// says that they are significant.
///
/// The unknown fields of a stored message are kept, and the limits of request bodies don't apply to
/// it.
final class ProtobufToJson {
    /// Nesting of messages. The schemas of custom resource definitions are nested deeper than the
    /// default limit of the protobuf library.
    private static final int MAX_DEPTH = 900;

    private static final int DELIMITED = WireFormat.WIRETYPE_LENGTH_DELIMITED;

    private final CodedInputStream in;
    private final boolean stored;
    private final TreeMeter meter = new TreeMeter();
    private int depth;

    /// Counts the values that are not zero, and the messages that their owner must keep.
    private long significant;

    /// A message has come in several parts, which protobuf allows and Go never writes.
    private static final class SplitMessageException extends IOException {}

    private ProtobufToJson(ByteString message, boolean stored) {
        this.in = message.newCodedInput();
        this.stored = stored;
    }

    /// The member of a tree that has the unknown fields of a stored message, in base64. It names
    /// the message, because inlined messages share one structure.
    static String unknownMember(MessageSchema schema) {
        return "$" + schema.name();
    }

    /// @param stored whether the message comes from the store. If not, the current request is
    ///   charged for the tree.
    /// @throws IOException if the message is malformed
    /// @throws SchemaPruning.MistypedException if a value is invalid
    static ObjectNode read(ByteString message, FieldsByNumber fields, boolean stored)
            throws IOException {
        try {
            return new ProtobufToJson(message, stored).structure(fields);
        } catch (SplitMessageException _) {
            ByteString merged = parse(message, fields.schema().descriptor(), stored).toByteString();
            return new ProtobufToJson(merged, stored).structure(fields);
        }
    }

    private static DynamicMessage parse(ByteString bytes, Descriptor type, boolean stored)
            throws IOException {
        if (!stored) {
            new TreeMeter().add(cost(bytes.newCodedInput(), type, MAX_DEPTH));
        }
        CodedInputStream in = bytes.newCodedInput();
        in.setRecursionLimit(MAX_DEPTH);
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type).mergeFrom(in);
        in.checkLastTagWas(0);
        return message.build();
    }

    /// Reads up to the limit of the input.
    private ObjectNode structure(FieldsByNumber fields) throws IOException {
        @Nullable JsonNode[] values = new JsonNode[fields.size()];
        UnknownFieldSet.Builder unknown = null;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            Field field = fields.find(WireFormat.getTagFieldNumber(tag));
            int wireType = WireFormat.getTagWireType(tag);
            if (field != null
                    && (wireType == field.wireType
                            || (wireType == DELIMITED && field.shape == Shape.LIST))) {
                values[field.index] = field(field, wireType, values[field.index]);
            } else if (stored) {
                unknown =
                        keep(tag, field, unknown == null ? UnknownFieldSet.newBuilder() : unknown);
            } else {
                ProtobufTags.skip(in, tag);
            }
        }
        ObjectNode object = inOrder(fields, values);
        if (unknown != null) {
            object.put(
                    unknownMember(fields.schema()),
                    Base64.getEncoder().encodeToString(unknown.build().toByteArray()));
        }
        return object;
    }

    private static ObjectNode inOrder(FieldsByNumber fields, @Nullable JsonNode[] values) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < values.length; i++) {
            JsonNode value = values[i];
            if (value == null || value.isMissingNode()) {
                continue;
            }
            Field field = fields.at(i);
            if (field.shape == Shape.INLINED) {
                object.setAll((ObjectNode) value);
            } else {
                object.set(field.name, value);
            }
        }
        return object;
    }

    /// @param known the field with this number, if only its wire type is wrong, which Go refuses
    private UnknownFieldSet.Builder keep(
            int tag, @Nullable Field known, UnknownFieldSet.Builder unknown) throws IOException {
        if (known != null) {
            throw new SchemaPruning.MistypedException(
                    "wrong wire type of " + known.value.getFullName());
        }
        if (!unknown.mergeFieldFrom(tag, in)) {
            throw ProtobufTags.strayEndOfGroup();
        }
        significant++;
        return unknown;
    }

    /// @param before what earlier occurrences of the field have made
    /// @return missing for a field that is dropped
    private @Nullable JsonNode field(Field field, int wireType, @Nullable JsonNode before)
            throws IOException {
        if (field.shape == Shape.LIST) {
            ArrayNode list =
                    before == null ? JsonNodeFactory.instance.arrayNode() : (ArrayNode) before;
            addElements(field, wireType, list);
            return list.isEmpty() ? null : list;
        }
        if (field.shape == Shape.MAP) {
            ObjectNode map =
                    before == null ? JsonNodeFactory.instance.objectNode() : (ObjectNode) before;
            addEntry(field, map);
            return map;
        }
        if (field.isMessage && before != null) {
            throw new SplitMessageException();
        }
        long known = significant;
        JsonNode value = value(field);
        boolean dropped = field.dropsZero && significant == known;
        significant += field.isMessage ? 1 : 0;
        if (dropped) {
            return MissingNode.getInstance();
        }
        charge(TreeMeter.VALUE_BYTES);
        return value;
    }

    private void addElements(Field field, int wireType, ArrayNode list) throws IOException {
        significant++;
        if (wireType == field.wireType) {
            charge(TreeMeter.VALUE_BYTES + (field.isMessage ? TreeMeter.ELEMENT_BYTES : 0));
            list.add(value(field));
            return;
        }
        int outer = enter();
        while (!in.isAtEnd()) {
            charge(TreeMeter.VALUE_BYTES);
            list.add(value(field));
        }
        leave(outer);
    }

    private void addEntry(Field field, ObjectNode map) throws IOException {
        significant++;
        charge(3 * TreeMeter.VALUE_BYTES);
        String key = "";
        JsonNode value = null;
        int outer = enter();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == ProtobufTags.of(1, DELIMITED)) {
                key = in.readString();
            } else if (tag != ProtobufTags.of(2, field.valueWireType)) {
                ProtobufTags.skip(in, tag);
            } else if (value != null && field.isMessage) {
                throw new SplitMessageException();
            } else {
                value = value(field);
            }
        }
        leave(outer);
        map.set(key, value == null ? zero(field) : value);
    }

    /// The zero of each wire type is written as bytes that are zero.
    private JsonNode zero(Field field) throws IOException {
        return new ProtobufToJson(ByteString.copyFrom(new byte[Long.BYTES]), stored).value(field);
    }

    private JsonNode value(Field field) throws IOException {
        if (field.type instanceof FieldType.Scalar scalar) {
            return field.isMessage ? scalarMessage(scalar) : scalar(scalar);
        }
        if (field.type instanceof FieldType.Anything) {
            return raw(field);
        }
        int outer = enter();
        JsonNode value =
                field.type instanceof FieldType.Structure
                        ? structure(field.inner())
                        : wrappedTexts();
        leave(outer);
        return value;
    }

    private JsonNode scalar(FieldType.Scalar type) throws IOException {
        if (type == FieldType.Scalar.STRING) {
            String text = in.readString();
            return counted(!text.isEmpty(), TextNode.valueOf(text));
        }
        if (type == FieldType.Scalar.BYTES) {
            byte[] bytes = in.readByteArray();
            return counted(
                    bytes.length > 0, TextNode.valueOf(Base64.getEncoder().encodeToString(bytes)));
        }
        if (type == FieldType.Scalar.NUMBER) {
            double number = in.readDouble();
            return counted(number != 0, RawJson.finite(number));
        }
        long number = type == FieldType.Scalar.INT32 ? in.readInt32() : in.readInt64();
        return counted(
                number != 0,
                type == FieldType.Scalar.BOOLEAN
                        ? BooleanNode.valueOf(number != 0)
                        : WholeNumbers.of(number));
    }

    private JsonNode counted(boolean isSignificant, JsonNode value) {
        significant += isSignificant ? 1 : 0;
        return value;
    }

    private JsonNode scalarMessage(FieldType.Scalar type) throws IOException {
        return scalarMessage(type == FieldType.Scalar.QUANTITY ? 1 : 3).json(type);
    }

    private ScalarMessage scalarMessage(int bytesField) throws IOException {
        int outer = enter();
        ScalarMessage message = ScalarMessage.read(in, bytesField);
        leave(outer);
        significant += message.isZero() ? 0 : 1;
        return message;
    }

    /// Raw JSON inside a message.
    private JsonNode raw(Field field) throws IOException {
        Descriptor type = field.value.getMessageType();
        if (type.getName().equals("JSONSchemaProps")) {
            return RawJson.shallow(JsonSchemaPropsCodec.json(parse(in.readBytes(), type, stored)));
        }
        ByteString bytes = scalarMessage(1).bytesOrEmpty();
        if (!stored || bytes.isEmpty()) {
            charge(TreeCost.ofRequestJson(bytes.toByteArray()));
            return RawJson.parse(bytes);
        }
        try {
            return JsonText.parseAny(bytes.toByteArray());
        } catch (IOException notJson) {
            throw new SchemaPruning.MistypedException("a raw value is not JSON");
        }
    }

    /// A message that only wraps a list of strings.
    private ArrayNode wrappedTexts() throws IOException {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == ProtobufTags.of(1, DELIMITED)) {
                charge(TreeMeter.VALUE_BYTES);
                list.add(counted(true, TextNode.valueOf(in.readString())));
            } else {
                ProtobufTags.skip(in, tag);
            }
        }
        return list;
    }

    /// Limits the input to the message that begins here.
    ///
    /// @return the limit before
    private int enter() throws IOException {
        if (++depth > MAX_DEPTH) {
            throw new IOException("exceeded max depth");
        }
        return in.pushLimit(in.readRawVarint32());
    }

    private void leave(int outer) {
        depth--;
        in.popLimit(outer);
    }

    private void charge(long bytes) {
        if (!stored) {
            meter.add(bytes);
        }
    }

    /// The memory of the trees of a message, which is charged before the library parses it, because
    /// two bytes of it can stand for an object.
    private static long cost(CodedInputStream in, Descriptor type, int depthLeft)
            throws IOException {
        if (depthLeft < 0) {
            throw new IOException("exceeded max depth");
        }
        long bytes = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int wireType = WireFormat.getTagWireType(tag);
            if (field != null && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                bytes += delimitedCost(in, field, depthLeft);
            } else {
                int start = in.getTotalBytesRead();
                in.skipField(tag);
                long values =
                        wireType == WireFormat.WIRETYPE_START_GROUP
                                ? in.getTotalBytesRead() - start
                                : 1;
                bytes += values * TreeMeter.VALUE_BYTES;
            }
        }
        return bytes;
    }

    private static long delimitedCost(CodedInputStream in, FieldDescriptor field, int depthLeft)
            throws IOException {
        int length = in.readRawVarint32();
        // Go writes empty fields too, which are dropped.
        long bytes = length > 0 || field.isRepeated() ? TreeMeter.VALUE_BYTES : 0;
        if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            boolean element = field.isRepeated() && !field.isMapField();
            bytes += element ? TreeMeter.ELEMENT_BYTES : 0;
            int outer = in.pushLimit(length);
            bytes += cost(in, field.getMessageType(), depthLeft - 1);
            in.popLimit(outer);
        } else if (field.getName().equalsIgnoreCase("raw")) {
            bytes += TreeCost.ofRequestJson(in.readRawBytes(length));
        } else {
            in.skipRawBytes(length);
            bytes += field.isPackable() ? (long) length * TreeMeter.VALUE_BYTES : 0;
        }
        return bytes;
    }
}
