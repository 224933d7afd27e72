package io.leme.gateway.keys.store;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.Drainable;
import io.grpc.MethodDescriptor;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.space.SpaceRange;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/// A range response that the in-process member has encoded for a namespace. The gateway does not
/// parse it, because an object for each key would lengthen the pauses of garbage collection.
///
/// @param bytes the size of all fields but the header
public record EncodedRange(long revision, int bytes) {
    private static final UnknownFieldSet RELAYED =
            UnknownFieldSet.newBuilder()
                    .mergeVarintField(SpaceRange.RELAYED_FIELD_NUMBER, 1)
                    .build();

    /// Keeps a response well below protobuf's limit of 2 GiB.
    private static final int MAX_BYTES = 1 << 30;

    /// Marks a request, so that the member encodes its response for the namespace.
    static RangeRequest request(RangeRequest stored) {
        return stored.toBuilder().setUnknownFields(RELAYED).build();
    }

    /// Returns the Range method for a single call. Its result is empty if memory runs out.
    ///
    /// @param room reserves memory for the next piece, and returns false if it can't
    /// @param fields copies the next piece of the fields after the header
    /// @param full runs once when memory runs out, to cancel the call
    static MethodDescriptor<RangeRequest, Optional<EncodedRange>> method(
            IntPredicate room, Consumer<ByteBuffer> fields, Runnable full) {
        var range = KVGrpc.getRangeMethod();
        return range.toBuilder(range.getRequestMarshaller(), new Receiver(room, fields, full))
                .build();
    }

    private static final class Receiver extends OutputStream
            implements MethodDescriptor.Marshaller<Optional<EncodedRange>> {
        private final IntPredicate room;
        private final Consumer<ByteBuffer> fields;
        private final Runnable full;
        private long revision;
        private int headerBytes;
        private long bytes;
        private boolean fits = true;

        Receiver(IntPredicate room, Consumer<ByteBuffer> fields, Runnable full) {
            this.room = room;
            this.fields = fields;
            this.full = full;
        }

        @Override
        public void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(byte[] piece, int offset, int length) throws IOException {
            int skipped = bytes == 0 ? readHeader(piece, offset, length) : 0;
            bytes += length;
            var rest = ByteBuffer.wrap(piece, offset + skipped, length - skipped);
            if (fits && !(bytes <= MAX_BYTES && room.test(length) && tryCopy(rest))) {
                fits = false;
                full.run();
            }
        }

        /// Direct memory can run out in spite of the reservation, because connections use it too.
        /// The error must not reach the member, whose thread this is.
        private boolean tryCopy(ByteBuffer piece) {
            try {
                fields.accept(piece);
                return true;
            } catch (OutOfMemoryError _) {
                return false;
            }
        }

        /// The first piece has the whole header, because the member writes through a larger buffer.
        private int readHeader(byte[] piece, int offset, int length) throws IOException {
            CodedInputStream input = CodedInputStream.newInstance(piece, offset, length);
            int _ = input.readTag();
            revision = ResponseHeader.parseFrom(input.readBytes()).getRevision();
            headerBytes = input.getTotalBytesRead();
            return headerBytes;
        }

        @Override
        public Optional<EncodedRange> parse(InputStream response) {
            try {
                int _ = ((Drainable) response).drainTo(this);
                return fits
                        ? Optional.of(new EncodedRange(revision, (int) bytes - headerBytes))
                        : Optional.empty();
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
        }

        @Override
        public InputStream stream(Optional<EncodedRange> response) {
            throw new UnsupportedOperationException("the gateway only reads responses");
        }
    }
}
