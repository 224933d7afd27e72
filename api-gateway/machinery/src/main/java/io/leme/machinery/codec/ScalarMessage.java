package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.leme.common.syntax.GoDuration;
import io.leme.machinery.codec.SchemaPruning.MistypedException;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.format.Quantity;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A protobuf message that is one value in JSON, such as a time or a quantity. All of them have at
/// most two numbers, in the fields 1 and 2, and one field of bytes.
///
/// @param bytes null if the field is absent
record ScalarMessage(long first, int second, @Nullable ByteString bytes) {
    private static final int INT_OR_STRING_IS_TEXT = 1;

    /// Reads up to the limit of the input.
    ///
    /// @param bytesField number of the field that may have bytes
    static ScalarMessage read(CodedInputStream in, int bytesField) throws IOException {
        long first = 0;
        int second = 0;
        ByteString bytes = null;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == ProtobufTags.of(bytesField, WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
                bytes = in.readBytes();
            } else if (tag == ProtobufTags.of(1, WireFormat.WIRETYPE_VARINT)) {
                first = in.readInt64();
            } else if (tag == ProtobufTags.of(2, WireFormat.WIRETYPE_VARINT)) {
                second = in.readInt32();
            } else {
                ProtobufTags.skip(in, tag);
            }
        }
        return new ScalarMessage(first, second, bytes);
    }

    ByteString bytesOrEmpty() {
        return bytes == null ? ByteString.EMPTY : bytes;
    }

    boolean isZero() {
        return first == 0 && second == 0 && bytesOrEmpty().isEmpty();
    }

    /// @throws SchemaPruning.MistypedException if the value is invalid
    JsonNode json(FieldType.Scalar type) {
        return switch (type) {
            case TIME, MICRO_TIME -> time(type);
            case DURATION -> TextNode.valueOf(GoDuration.format(first));
            case QUANTITY -> quantity();
            case INT_OR_STRING ->
                    first == INT_OR_STRING_IS_TEXT
                            ? TextNode.valueOf(bytesOrEmpty().toStringUtf8())
                            : IntNode.valueOf(second);
            case STRING, INT32, INT64, NUMBER, BOOLEAN, BYTES ->
                    throw new IllegalArgumentException("no message has the type " + type);
        };
    }

    /// Go parses a quantity while it reads the message, and one without a text is zero.
    private JsonNode quantity() {
        String text = bytes == null ? "0" : bytes.toStringUtf8();
        return TextNode.valueOf(
                Quantity.canonical(text)
                        .orElseThrow(() -> new MistypedException(Quantity.problem(text))));
    }

    /// A time without seconds and nanoseconds is Go's zero time, which is null in JSON.
    private JsonNode time(FieldType.Scalar type) {
        if (first == 0 && second == 0) {
            return NullNode.instance;
        }
        try {
            Instant time = Instant.ofEpochSecond(first, second);
            return TextNode.valueOf(
                    type == FieldType.Scalar.TIME
                            ? KubernetesTime.seconds(time)
                            : KubernetesTime.microseconds(time));
        } catch (DateTimeException | ArithmeticException outOfRange) {
            throw new MistypedException("a time is out of range");
        }
    }
}
