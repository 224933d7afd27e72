package io.leme.gateway.keys.rest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.google.protobuf.ByteString;
import io.leme.gateway.http.Reply;
import io.leme.wire.kv.KeyValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Keys and values in JSON. Bytes are text if they are UTF-8; otherwise they are in base64, in a
/// field whose name ends with `Base64`. Lease IDs are hexadecimal text, as etcdctl prints them.
final class KeyJson {
    static final String BASE64 = "Base64";

    private static final JsonFactory FACTORY =
            JsonFactory.builder().recyclerPool(JsonRecyclerPools.newBoundedPool(64)).build();

    /// The names and the numbers of a key.
    private static final int FIELD_BYTES = 100;

    private final JsonGenerator json;

    /// Writes fields.
    @FunctionalInterface
    interface Fields {
        void writeTo(KeyJson json) throws IOException;
    }

    private KeyJson(JsonGenerator json) {
        this.json = json;
    }

    /// An object, and a line feed.
    static byte[] line(Fields fields) {
        var text = new ByteArrayOutputStream();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            new KeyJson(json).object(fields);
            json.writeRaw('\n');
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toByteArray();
    }

    static Reply.Full reply(Fields fields) {
        return Reply.json(Reply.OK, line(fields));
    }

    /// The memory that it takes to encode keys. A control character becomes six bytes, and the text
    /// is in a growing buffer and in its copy.
    static long encodingBytes(Stream<KeyValue> kvs) {
        return 3
                * kvs.mapToLong(kv ->
                                FIELD_BYTES
                                        + escapedBytes(kv.getKey())
                                        + escapedBytes(kv.getValue()))
                        .sum();
    }

    private static long escapedBytes(ByteString bytes) {
        long size = 0;
        for (ByteString.ByteIterator each = bytes.iterator(); each.hasNext(); ) {
            byte next = each.nextByte();
            size += next >= 0 && next < ' ' ? 6 : next == '"' || next == '\\' || next < 0 ? 2 : 1;
        }
        return size;
    }

    static Optional<Long> leaseId(String text) {
        return text.matches("[0-9a-fA-F]{1,16}")
                ? Optional.of(Long.parseUnsignedLong(text, 16))
                : Optional.empty();
    }

    KeyJson number(String name, long value) throws IOException {
        json.writeNumberField(name, value);
        return this;
    }

    KeyJson flag(String name, boolean value) throws IOException {
        json.writeBooleanField(name, value);
        return this;
    }

    KeyJson text(String name, String value) throws IOException {
        json.writeStringField(name, value);
        return this;
    }

    KeyJson bytes(String name, ByteString value) throws IOException {
        if (value.isValidUtf8()) {
            json.writeFieldName(name);
            json.writeUTF8String(value.toByteArray(), 0, value.size());
        } else {
            json.writeBinaryField(name + BASE64, value.toByteArray());
        }
        return this;
    }

    /// Writes nothing for 0.
    KeyJson lease(long id) throws IOException {
        return id == 0 ? this : text("lease", Long.toHexString(id));
    }

    KeyJson keyValue(KeyValue kv, boolean withValue) throws IOException {
        bytes("key", kv.getKey());
        if (withValue) {
            bytes("value", kv.getValue());
        }
        return number("createRevision", kv.getCreateRevision())
                .number("modRevision", kv.getModRevision())
                .number("version", kv.getVersion())
                .lease(kv.getLease());
    }

    KeyJson object(String name, Fields fields) throws IOException {
        json.writeFieldName(name);
        object(fields);
        return this;
    }

    <T> KeyJson objects(String name, List<T> items, Function<T, Fields> fields) throws IOException {
        json.writeArrayFieldStart(name);
        for (T item : items) {
            object(fields.apply(item));
        }
        json.writeEndArray();
        return this;
    }

    private void object(Fields fields) throws IOException {
        json.writeStartObject();
        fields.writeTo(this);
        json.writeEndObject();
    }
}
