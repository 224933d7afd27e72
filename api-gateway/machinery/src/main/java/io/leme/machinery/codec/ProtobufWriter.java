package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.CodedOutputStream;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.text.JsonCursor;
import io.leme.machinery.codec.text.LazyTree;
import io.leme.machinery.meta.GroupVersionKind;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Writes the protobuf encoding of Kubernetes: four magic bytes, then a `runtime.Unknown` that
/// names the kind and contains the message. Watch events have neither, but a length prefix; the
/// object inside them has both.
///
/// Threads: any.
public final class ProtobufWriter {
    private static final byte[] MAGIC = {'k', '8', 's', 0};
    private static final String META_GROUP = "meta.k8s.io";
    private static final int ENVELOPE_BYTES = 128;
    private static final int EVENT_HEAD_BYTES = 40;

    /// Field numbers: the parts of an envelope, and those of every list.
    private static final int RAW = 2;

    private static final int CONTENT_ENCODING = 3;
    private static final int CONTENT_TYPE = 4;

    private static final int LIST_METADATA = 1;
    private static final int LIST_ITEMS = 2;

    private final ProtobufSchemas schemas;
    private final Map<MessageSchema, FieldTable> tables = new ConcurrentHashMap<>();

    private final @Nullable FragmentCache fragments;

    /// A writer that converts every object as a whole.
    public ProtobufWriter(ProtobufSchemas schemas) {
        this(schemas, null);
    }

    private ProtobufWriter(ProtobufSchemas schemas, @Nullable FragmentCache fragments) {
        this.schemas = schemas;
        this.fragments = fragments;
    }

    /// A writer of the same bytes, which takes the parts that recur from a cache.
    public ProtobufWriter reusing(FragmentCache cache) {
        return new ProtobufWriter(schemas, cache);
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
        GroupVersionKind kind = GroupVersionKind.of(LazyTree.of(json));
        envelope(kind, out);
        conversion(json, out).message(RAW, require(kind));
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
        new JsonToProtobuf(new JsonCursor(json, 0), out, tables, true, null).message(RAW, schema);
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

    /// The beginning of a watch event, with the length prefix, which a result of [#write] follows.
    public static byte[] writeEventHead(String type, int objectBytes) {
        var out = new WireBuffer(EVENT_HEAD_BYTES);
        out.raw(new byte[Integer.BYTES], 0, Integer.BYTES);
        out.string(1, type);
        out.header(2, 1L + CodedOutputStream.computeUInt32SizeNoTag(objectBytes) + objectBytes);
        out.header(1, objectBytes);
        return ByteBuffer.wrap(out.toArray())
                .putInt(out.size() - Integer.BYTES + objectBytes)
                .array();
    }

    private byte[] field(int number, byte[] json, MessageSchema schema) {
        WireBuffer out = bufferFor(json);
        conversion(json, out).message(number, schema);
        return out.toArray();
    }

    private JsonToProtobuf conversion(byte[] json, WireBuffer out) {
        var in = new JsonCursor(json, 0);
        return new JsonToProtobuf(
                in, out, tables, false, fragments == null ? null : fragments.begin(in, out));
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
        boolean isStatus = kind.group().isEmpty() && kind.kind().equals("Status");
        return schemas.message(
                isStatus ? new GroupVersionKind(META_GROUP, kind.version(), kind.kind()) : kind);
    }

    private static void envelope(GroupVersionKind kind, WireBuffer out) {
        out.raw(MAGIC, 0, MAGIC.length);
        int start = out.open(1);
        out.string(1, kind.apiVersion());
        out.string(2, kind.kind());
        out.close(start);
    }
}
