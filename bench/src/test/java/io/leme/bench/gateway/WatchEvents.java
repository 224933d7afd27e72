package io.leme.bench.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.leme.testbed.body.ProtobufBodies;
import java.nio.ByteBuffer;
import java.util.UUID;

/// Watch events of pods in protobuf.
final class WatchEvents {

    private WatchEvents() {}

    /// With the longest names.
    static byte[] event(String type, long version) {
        String pod =
                """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%1$s",\
                "generateName":"%1$s","namespace":"%2$s","uid":"%3$s","resourceVersion":"%4$s",\
                "annotations":{"a":"%5$s"}}}\
                """
                        .formatted(
                                "n".repeat(253),
                                "s".repeat(63),
                                new UUID(1, 2),
                                version,
                                "x".repeat(2000));
        return frame(type, ProtobufBodies.of(pod));
    }

    static byte[] expired() {
        String status =
                """
                {"apiVersion":"meta.k8s.io/v1","kind":"Status",\
                "message":"too old resource version","code":410}\
                """;
        return frame("ERROR", ProtobufBodies.of(status));
    }

    private static byte[] frame(String type, byte[] object) {
        ByteString extension = field(1, ByteString.copyFrom(object));
        ByteString event = field(1, ByteString.copyFromUtf8(type)).concat(field(2, extension));
        return ByteBuffer.allocate(Integer.BYTES + event.size())
                .putInt(event.size())
                .put(event.toByteArray())
                .array();
    }

    private static ByteString field(int number, ByteString content) {
        var field = UnknownFieldSet.Field.newBuilder().addLengthDelimited(content).build();
        return UnknownFieldSet.newBuilder().addField(number, field).build().toByteString();
    }
}
