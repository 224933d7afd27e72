package io.leme.testbed.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.nio.ByteBuffer;

/// Responses in protobuf, whose fields are in an unusual order.
final class WatchEvents {
    private WatchEvents() {}

    /// With its length, and with the type after the object.
    static ByteString event(String type, String name, long version) {
        return frame(type, object(name, version));
    }

    static ByteString expired() {
        return frame("ERROR", text(3, "too old resource version"));
    }

    private static ByteString frame(String type, ByteString object) {
        ByteString event = field(2, field(1, envelope(object))).concat(text(1, type));
        return ByteString.copyFrom(ByteBuffer.allocate(4).putInt(event.size()).flip())
                .concat(event);
    }

    /// Its spec comes first, and has fields with the numbers of those that are wanted.
    static ByteString object(String name, long version) {
        ByteString generation =
                UnknownFieldSet.newBuilder()
                        .addField(7, UnknownFieldSet.Field.newBuilder().addVarint(300).build())
                        .build()
                        .toByteString();
        ByteString metadata =
                text(6, Long.toString(version))
                        .concat(generation)
                        .concat(text(1, name))
                        .concat(text(5, "uid-" + name));
        return field(2, text(1, "x".repeat(500))).concat(field(1, metadata));
    }

    static ByteString envelope(ByteString message) {
        return ByteString.copyFrom("k8s\0", UTF_8)
                .concat(field(1, text(2, "Pod")))
                .concat(field(2, message))
                .concat(text(3, ""));
    }

    static ByteString text(int number, String value) {
        return field(number, ByteString.copyFromUtf8(value));
    }

    static ByteString field(int number, ByteString value) {
        var field = UnknownFieldSet.Field.newBuilder().addLengthDelimited(value).build();
        return UnknownFieldSet.newBuilder().addField(number, field).build().toByteString();
    }
}
