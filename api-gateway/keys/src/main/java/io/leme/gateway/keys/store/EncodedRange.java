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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/// A range response that the in-process member has encoded for a namespace. The gateway does not
/// parse it, because an object for each key would lengthen the pauses of garbage collection.
///
/// @param pieces the bytes of all fields but the header
public record EncodedRange(long revision, List<byte[]> pieces) {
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
    /// @param full runs once when memory runs out, to cancel the call
    static MethodDescriptor<RangeRequest, Optional<EncodedRange>> method(
            IntPredicate room, Runnable full) {
        var range = KVGrpc.getRangeMethod();
        return range.toBuilder(range.getRequestMarshaller(), new Receiver(room, full)).build();
    }

    private static final class Receiver extends OutputStream
            implements MethodDescriptor.Marshaller<Optional<EncodedRange>> {
        private final IntPredicate room;
        private final Runnable full;
        private final List<byte[]> pieces = new ArrayList<>();
        private long bytes;
        private boolean fits = true;

        Receiver(IntPredicate room, Runnable full) {
            this.room = room;
            this.full = full;
        }

        @Override
        public void write(int oneByte) {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(byte[] piece, int offset, int length) {
            bytes += length;
            if (fits && bytes <= MAX_BYTES && room.test(length)) {
                pieces.add(Arrays.copyOfRange(piece, offset, offset + length));
            } else if (fits) {
                fits = false;
                pieces.clear();
                full.run();
            }
        }

        @Override
        public Optional<EncodedRange> parse(InputStream response) {
            try {
                int _ = ((Drainable) response).drainTo(this);
                if (!fits) {
                    return Optional.empty();
                }
                byte[] first = pieces.getFirst();
                CodedInputStream fields = CodedInputStream.newInstance(first);
                int _ = fields.readTag();
                long revision = ResponseHeader.parseFrom(fields.readBytes()).getRevision();
                pieces.set(0, Arrays.copyOfRange(first, fields.getTotalBytesRead(), first.length));
                return Optional.of(new EncodedRange(revision, pieces));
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
