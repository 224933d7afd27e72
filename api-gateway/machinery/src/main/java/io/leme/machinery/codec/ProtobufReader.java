package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Reads the protobuf encoding of Kubernetes: four magic bytes, then a `runtime.Unknown` that names
/// the kind and contains the message.
///
/// Threads: any.
public final class ProtobufReader {

    private static final byte[] MAGIC = {'k', '8', 's', 0};

    private final ProtobufSchemas schemas;

    /// By the name of the message.
    private final Map<String, FieldsByNumber> fields = new ConcurrentHashMap<>();

    public ProtobufReader(ProtobufSchemas schemas) {
        this.schemas = schemas;
    }

    /// Whether the bytes begin as this encoding does.
    public static boolean recognizes(byte[] bytes) {
        return bytes.length >= MAGIC.length
                && Arrays.equals(bytes, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
    }

    /// Chooses the message of a stored value.
    @FunctionalInterface
    public interface MessageChoice {
        /// @throws IOException if values with this envelope can't be read
        MessageSchema of(String apiVersion, String kind) throws IOException;
    }

    /// Reads a value of the store, which this reader [#recognizes]. Unknown fields become members
    /// of the tree that are in no schema, and [ProtobufWriter#writeStored] writes them back.
    ///
    /// @throws IOException with a message that has nothing of the content
    public ObjectNode readStored(byte[] value, MessageChoice choice) throws IOException {
        Envelope envelope = unknown(value);
        MessageSchema schema = choice.of(envelope.apiVersion(), envelope.kind());
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", envelope.kind()).put("apiVersion", envelope.apiVersion());
        try {
            object.setAll(ProtobufToJson.read(envelope.raw(), fieldsOf(schema), true));
        } catch (SchemaPruning.MistypedException | ApiException invalid) {
            throw new IOException("a field has an invalid value", invalid);
        }
        return object;
    }

    /// The envelope around a message.
    ///
    /// @param apiVersion of the object, may be empty
    /// @param kind of the object, may be empty
    /// @param raw the message
    private record Envelope(String apiVersion, String kind, ByteString raw) {}

    /// @param expected replaces an absent `apiVersion` or `kind`
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest
    ObjectNode read(byte[] body, GroupVersionKind expected) {
        Envelope envelope = envelope(body, expected);
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", envelope.kind().isEmpty() ? expected.kind() : envelope.kind());
        object.put(
                "apiVersion",
                envelope.apiVersion().isEmpty() ? expected.apiVersion() : envelope.apiVersion());
        GroupVersionKind kind = GroupVersionKind.of(object);
        return filled(object, envelope.raw(), kind, expected);
    }

    /// Reads a message as this kind and ignores the group and version of its envelope.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest
    ObjectNode readAs(byte[] body, GroupVersionKind kind) {
        return filled(
                JsonNodeFactory.instance.objectNode(), envelope(body, kind).raw(), kind, kind);
    }

    private ObjectNode filled(
            ObjectNode object, ByteString raw, GroupVersionKind kind, GroupVersionKind expected) {
        MessageSchema schema =
                schemas.message(kind).orElseThrow(() -> DecodeErrors.notRegistered(kind));
        try {
            object.setAll(ProtobufToJson.read(raw, fieldsOf(schema), false));
        } catch (IOException broken) {
            throw DecodeErrors.cannotBeHandled(kind, expected, "proto: " + broken.getMessage());
        } catch (SchemaPruning.MistypedException invalid) {
            throw DecodeErrors.cannotBeHandled(
                    kind, expected, String.valueOf(invalid.getMessage()));
        }
        return object;
    }

    private FieldsByNumber fieldsOf(MessageSchema schema) {
        return fields.computeIfAbsent(schema.name(), _ -> new FieldsByNumber(schema));
    }

    private static Envelope envelope(byte[] body, GroupVersionKind expected) {
        if (!recognizes(body)) {
            String magic = Arrays.toString(MAGIC).replace(",", "");
            throw DecodeErrors.unrecognized(
                    expected,
                    "provided data does not appear to be a protobuf message, expected prefix "
                            + magic,
                    body);
        }

        try {
            return unknown(body);
        } catch (IOException broken) {
            throw DecodeErrors.unrecognized(expected, "proto: " + broken.getMessage(), body);
        }
    }

    /// `runtime.Unknown`: 1 type meta, 2 raw, 3 content encoding, 4 content type; the last two are
    /// empty for protobuf.
    private static Envelope unknown(byte[] bytes) throws IOException {
        var in = CodedInputStream.newInstance(bytes, MAGIC.length, bytes.length - MAGIC.length);
        String apiVersion = "";
        String kind = "";
        ByteString raw = ByteString.EMPTY;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case 1 -> {
                    CodedInputStream typeMeta = in.readBytes().newCodedInput();
                    for (int inner = typeMeta.readTag(); inner != 0; inner = typeMeta.readTag()) {
                        switch (WireFormat.getTagFieldNumber(inner)) {
                            case 1 -> apiVersion = typeMeta.readString();
                            case 2 -> kind = typeMeta.readString();
                            default -> typeMeta.skipField(inner);
                        }
                    }
                }
                case 2 -> raw = in.readBytes();
                default -> in.skipField(tag);
            }
        }
        return new Envelope(apiVersion, kind, raw);
    }
}
