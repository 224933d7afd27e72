package io.leme.testbed.body;

import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.text.LazyTree;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.testbed.http.OutgoingRequest;
import java.nio.charset.StandardCharsets;

/// Encodes objects of built-in kinds as client-go does, which writes the zero values of the fields
/// that are not pointers.
public final class ProtobufBodies {

    private static final ProtobufSchemas SCHEMAS = ProtobufSchemas.load();
    private static final ProtobufWriter WRITER = new ProtobufWriter(SCHEMAS);

    private ProtobufBodies() {}

    /// The same request, with its JSON and its response in protobuf.
    public static OutgoingRequest of(OutgoingRequest json) {
        return OutgoingRequest.protobuf(
                json.method(), json.path(), of(new String(json.body(), StandardCharsets.UTF_8)));
    }

    /// @param json of an object, with `apiVersion` and `kind`
    public static byte[] of(String json) {
        byte[] text = json.getBytes(StandardCharsets.UTF_8);
        GroupVersionKind kind = GroupVersionKind.of(LazyTree.of(text));
        MessageSchema schema =
                SCHEMAS.message(kind)
                        .orElseThrow(() -> new IllegalArgumentException("no message for " + kind));
        return WRITER.writeStored(text, schema);
    }
}
