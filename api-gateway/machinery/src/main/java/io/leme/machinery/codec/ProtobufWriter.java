package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.text.JsonCursor;
import io.leme.machinery.codec.text.LazyTree;
import io.leme.machinery.codec.wire.FieldTable;
import io.leme.machinery.codec.wire.WireBuffer;
import io.leme.machinery.meta.GroupVersionKind;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Writes the protobuf encoding of Kubernetes: four magic bytes, then a `runtime.Unknown` that
/// names the kind and contains the message. Watch events have neither, but a length prefix; the
/// object inside them has both.
///
/// Threads: any.
public final class ProtobufWriter {
    private static final byte[] MAGIC = {'k', '8', 's', 0};
    private static final String META_GROUP = "meta.k8s.io";
    private static final int ENVELOPE_BYTES = 128;

    /// Field numbers: the parts of an envelope, and those of every list.
    private static final int RAW = 2;

    private static final int CONTENT_ENCODING = 3;
    private static final int CONTENT_TYPE = 4;

    private static final int LIST_METADATA = 1;
    private static final int LIST_ITEMS = 2;

    private final ProtobufSchemas schemas;
    private final Map<MessageSchema, FieldTable> tables = new ConcurrentHashMap<>();

    public ProtobufWriter(ProtobufSchemas schemas) {
        this.schemas = schemas;
    }

    /// Whether a kind, or a list of it, has a protobuf form.
    public boolean supports(GroupVersionKind kind) {
        return schema(kind).isPresent();
    }

    /// @param object of a supported kind; not changed
    public byte[] write(ObjectNode object) {
        return write(JsonText.compact(object));
    }

    /// @param json of an object of a supported kind
    public byte[] write(byte[] json) {
        WireBuffer out = bufferFor(json);
        object(json, out);
        return out.toArray();
    }

    /// The bytes that kube-apiserver stores for the object. It compares them to find out whether an
    /// update changes anything.
    ///
    /// @param json of an object, which may have the unknown fields of [ProtobufReader#readStored]
    /// @param schema message of the object, whatever version the text names
    public byte[] writeStored(byte[] json, MessageSchema schema) {
        WireBuffer out = bufferFor(json);
        envelope(GroupVersionKind.of(LazyTree.of(json)), out);
        new JsonToProtobuf(new JsonCursor(json, 0), out, tables, true).message(RAW, schema);
        out.header(CONTENT_ENCODING, 0);
        out.header(CONTENT_TYPE, 0);
        return out.toArray();
    }

    /// The beginning of a list, which its items follow.
    ///
    /// @param kind of the list
    /// @param itemBytes total length of the results of [#writeItem]
    public byte[] writeListHead(GroupVersionKind kind, JsonNode metadata, long itemBytes) {
        var type =
                (FieldType.Structure)
                        Objects.requireNonNull(require(kind).field("metadata")).type();
        byte[] field =
                field(LIST_METADATA, JsonText.compact(metadata), (MessageSchema) type.schema());
        var out = new WireBuffer(ENVELOPE_BYTES);
        envelope(kind, out);
        out.header(RAW, field.length + itemBytes);
        out.raw(field, 0, field.length);
        return out.toArray();
    }

    /// An object as an item of a list.
    public byte[] writeItem(GroupVersionKind kind, byte[] json) {
        return field(LIST_ITEMS, json, require(kind));
    }

    /// A watch event with its length prefix.
    ///
    /// @param json of an object of a supported kind
    public byte[] writeEvent(String type, byte[] json) {
        WireBuffer out = bufferFor(json);
        out.raw(new byte[Integer.BYTES], 0, Integer.BYTES);
        out.string(1, type);
        int extension = out.open(2);
        int raw = out.open(1);
        object(json, out);
        out.close(raw);
        out.close(extension);
        return ByteBuffer.wrap(out.toArray()).putInt(out.size() - Integer.BYTES).array();
    }

    private void object(byte[] json, WireBuffer out) {
        GroupVersionKind kind = GroupVersionKind.of(LazyTree.of(json));
        envelope(kind, out);
        new JsonToProtobuf(new JsonCursor(json, 0), out, tables, false).message(RAW, require(kind));
    }

    private byte[] field(int number, byte[] json, MessageSchema schema) {
        WireBuffer out = bufferFor(json);
        new JsonToProtobuf(new JsonCursor(json, 0), out, tables, false).message(number, schema);
        return out.toArray();
    }

    private static WireBuffer bufferFor(byte[] json) {
        return new WireBuffer(json.length + ENVELOPE_BYTES);
    }

    private MessageSchema require(GroupVersionKind kind) {
        return schema(kind)
                .orElseThrow(() -> new IllegalArgumentException("no message for " + kind));
    }

    /// `Status` has the version of the core group in its envelope, although its message is in
    /// `meta.k8s.io`.
    private Optional<MessageSchema> schema(GroupVersionKind kind) {
        return schemas.message(kind)
                .or(() ->
                        kind.group().isEmpty() && kind.kind().equals("Status")
                                ? schemas.message(
                                        new GroupVersionKind(
                                                META_GROUP, kind.version(), kind.kind()))
                                : Optional.empty());
    }

    private static void envelope(GroupVersionKind kind, WireBuffer out) {
        out.raw(MAGIC, 0, MAGIC.length);
        int start = out.open(1);
        out.string(1, kind.apiVersion());
        out.string(2, kind.kind());
        out.close(start);
    }
}
