package io.leme.bench.gateway;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/// Reads the resource version from the first bytes of an object in protobuf.
public final class ProtobufHead {
    /// Enough for the envelope and for the longest names, which precede the version.
    public static final int BYTES = 1024;

    private static final int MAGIC_BYTES = 4;
    private static final int ENVELOPE_RAW = 2;
    private static final int METADATA = 1;
    private static final int OBJECT_VERSION = 6;

    private ProtobufHead() {}

    /// @param head the beginning of an object, with its envelope
    /// @throws IOException if it has no version
    public static String resourceVersion(byte[] head) throws IOException {
        return resourceVersion(CodedInputStream.newInstance(head));
    }

    static String resourceVersion(CodedInputStream object) throws IOException {
        object.skipRawBytes(MAGIC_BYTES);
        enter(object, ENVELOPE_RAW);
        enter(object, METADATA);
        skipTo(object, OBJECT_VERSION);
        return object.readString();
    }

    /// Moves to the content of a field, whose end may be missing from the input.
    static void enter(CodedInputStream message, int field) throws IOException {
        skipTo(message, field);
        var _ = message.readRawVarint32();
    }

    static void skipTo(CodedInputStream message, int field) throws IOException {
        for (int tag = message.readTag();
                WireFormat.getTagFieldNumber(tag) != field;
                tag = message.readTag()) {
            if (tag == 0 || !message.skipField(tag)) {
                throw new IOException("the message has no field " + field);
            }
        }
    }
}
