package io.leme.store.rpc.kv;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RangeStreamResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/// A RangeResponse whose keys and values are encoded already.
///
/// @param rest all of its fields but the keys
record BufferedRangeResponse(RangeResponse rest, EncodedKeyValues keys) {
    /// For responses that are encoded already, or while they are sent.
    static final Marshaller<InputStream> BYTES = (WriteOnlyMarshaller<InputStream>) bytes -> bytes;

    /// For the messages of a RangeStream.
    static final Marshaller<BufferedRangeResponse> PIECE =
            (WriteOnlyMarshaller<BufferedRangeResponse>)
                    response -> new EncodedRangeResponse(response.pieceHead(), response.keys);

    /// The same method with responses of another type.
    static <ReqT, RespT> MethodDescriptor<ReqT, RespT> method(
            MethodDescriptor<ReqT, ?> method, Marshaller<RespT> marshaller) {
        return method.toBuilder(method.getRequestMarshaller(), marshaller)
                .setSchemaDescriptor(method.getSchemaDescriptor())
                .build();
    }

    /// As the response of a Range.
    InputStream whole() {
        return new EncodedRangeResponse(rest.toByteArray(), keys);
    }

    private byte[] pieceHead() {
        int inner = Math.addExact(rest.getSerializedSize(), Math.toIntExact(keys.bytes()));
        int field = RangeStreamResponse.RANGE_RESPONSE_FIELD_NUMBER;
        byte[] head =
                new byte
                        [CodedOutputStream.computeTagSize(field)
                                + CodedOutputStream.computeUInt32SizeNoTag(inner)
                                + rest.getSerializedSize()];
        CodedOutputStream output = CodedOutputStream.newInstance(head);
        try {
            output.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            output.writeUInt32NoTag(inner);
            rest.writeTo(output);
            output.checkNoSpaceLeft();
        } catch (IOException unexpected) {
            throw new UncheckedIOException(unexpected);
        }
        return head;
    }

    /// The server never parses responses.
    @FunctionalInterface
    private interface WriteOnlyMarshaller<RespT> extends Marshaller<RespT> {
        @Override
        default RespT parse(InputStream stream) {
            throw new UnsupportedOperationException("the server only writes responses");
        }
    }

    /// An encoded response to a range: its other fields, then the keys. Returns the memory of the
    /// keys when it is closed, which gRPC does with every message that it was to send.
    static final class EncodedRangeResponse extends InputStream implements Drainable, KnownLength {
        private final byte[] head;
        private final EncodedKeyValues keys;
        private final int length;
        private @Nullable InputStream stream;

        EncodedRangeResponse(byte[] head, EncodedKeyValues keys) {
            this.length = Math.addExact(head.length, Math.toIntExact(keys.bytes()));
            this.head = head;
            this.keys = keys;
        }

        /// Without a buffer the message falls short, upon which gRPC cancels the call.
        @Override
        public int drainTo(OutputStream target) throws IOException {
            try {
                target.write(head);
                keys.writeTo(target);
                return length;
            } catch (OutOfMemoryError noBuffer) {
                return 0;
            }
        }

        @Override
        public int available() throws IOException {
            return stream == null ? length : stream.available();
        }

        @Override
        public int read() throws IOException {
            return stream().read();
        }

        @Override
        public int read(byte[] target, int offset, int count) throws IOException {
            return stream().read(target, offset, count);
        }

        /// Only the in-process transport reads the message; gRPC drains it without this copy.
        private InputStream stream() {
            if (stream == null) {
                stream = new SequenceInputStream(new ByteArrayInputStream(head), keys.toStream());
            }
            return stream;
        }

        @Override
        public void close() {
            keys.release();
        }
    }
}
