package io.leme.machinery.codec;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;

/// The tags before the fields of a protobuf message, for readers.
final class ProtobufTags {
    private ProtobufTags() {}

    static int of(int fieldNumber, int wireType) {
        return fieldNumber << 3 | wireType;
    }

    /// Skips the value after a tag.
    static void skip(CodedInputStream in, int tag) throws IOException {
        if (!in.skipField(tag)) {
            throw strayEndOfGroup();
        }
    }

    static IOException strayEndOfGroup() {
        return new IOException("wiretype end group for non-group");
    }
}
