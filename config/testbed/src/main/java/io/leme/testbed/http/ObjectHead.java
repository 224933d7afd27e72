package io.leme.testbed.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/// Identifies one version of an object in a response. Nothing else of the object is parsed.
///
/// Malformed protobuf causes an `IllegalArgumentException` or an `IndexOutOfBoundsException`.
///
/// @param eventType empty outside of a watch
/// @param name in an `ERROR` event, the message of the Status
/// @param json the whole event or object; empty if it was in protobuf
public record ObjectHead(String eventType, String name, String uid, String version, String json) {
    private static final int MAGIC = 'k' << 24 | '8' << 16 | 's' << 8;

    /// A page of a list.
    ///
    /// @param continueToken empty on the last page
    public record ListPage(List<String> names, String version, String continueToken, int bytes) {}

    /// Takes the first fields with these names, so the text may be cut off after the metadata.
    public static ObjectHead ofJson(String object) {
        return ofJson("", object);
    }

    static ObjectHead ofJsonEvent(String event) {
        return ofJson(jsonField(event, "\"type\":\""), event);
    }

    private static ObjectHead ofJson(String type, String json) {
        String name = jsonField(json, type.equals("ERROR") ? "\"message\":\"" : "\"name\":\"");
        String version = jsonField(json, "\"resourceVersion\":\"");
        return new ObjectHead(type, name, jsonField(json, "\"uid\":\""), version, json);
    }

    /// The string after the first `prefix` in compact JSON; empty if there is none.
    public static String jsonField(String json, String prefix) {
        int at = json.indexOf(prefix);
        int end = at < 0 ? -1 : json.indexOf('"', at + prefix.length());
        return end < 0 ? "" : json.substring(at + prefix.length(), end);
    }

    static ObjectHead ofProtobufEvent(ByteBuf event) {
        return ofProtobuf(text(event, 1), field(field(event, 2), 1));
    }

    static ObjectHead ofProtobuf(String type, ByteBuf envelope) {
        ByteBuf object = unwrap(envelope);
        ByteBuf metadata = field(object, 1);
        String name = type.equals("ERROR") ? text(object, 3) : text(metadata, 1);
        return new ObjectHead(type, name, text(metadata, 5), text(metadata, 6), "");
    }

    static ListPage ofProtobufList(ByteBuf envelope) {
        ByteBuf list = unwrap(envelope);
        ByteBuf metadata = field(list, 1);
        List<String> names = new ArrayList<>();
        for (ByteBuf item = skipTo(list, 2); item.isReadable(); item = skipTo(list, 2)) {
            names.add(text(field(item, 1), 1));
        }
        return new ListPage(names, text(metadata, 2), text(metadata, 3), envelope.readableBytes());
    }

    private static ByteBuf unwrap(ByteBuf envelope) {
        ByteBuf rest = envelope.slice();
        if (rest.readInt() != MAGIC) {
            throw new IllegalArgumentException("no protobuf of Kubernetes");
        }
        return field(rest, 2);
    }

    private static String text(ByteBuf message, int number) {
        return field(message, number).toString(UTF_8);
    }

    private static ByteBuf field(ByteBuf message, int number) {
        return skipTo(message.slice(), number);
    }

    /// Consumes a message up to the next field with this number, and returns its content.
    private static ByteBuf skipTo(ByteBuf message, int number) {
        while (message.isReadable()) {
            int tag = (int) varint(message);
            long value = varint(message);
            if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                ByteBuf content = message.readSlice((int) value);
                if (WireFormat.getTagFieldNumber(tag) == number) {
                    return content;
                }
            } else if (WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_VARINT) {
                // The messages that are entered have no other fields.
                throw new IllegalArgumentException("a field has the tag " + tag);
            }
        }
        return Unpooled.EMPTY_BUFFER;
    }

    private static long varint(ByteBuf bytes) {
        long value = 0;
        for (int shift = 0, next = -1; next < 0; shift += 7) {
            next = bytes.readByte();
            value |= (next & 0x7fL) << shift;
        }
        return value;
    }
}
