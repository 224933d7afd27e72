package io.leme.store.rpc.kv;

import com.google.protobuf.CodedOutputStream;
import io.grpc.Drainable;
import io.leme.store.command.Result;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The response to a range of many keys, which are read while it is sent: when gRPC drains the
/// message, each key goes from storage into the buffers of the connection. So nothing holds the
/// keys in between, and memory is written and read once. The whole response is in memory before its
/// first byte is sent, so a large one is ended early when there is no memory left for it.
///
/// Only for a transport that drains the whole message at once, while the keys can be read.
final class LazyRangeResponse extends InputStream implements Drainable {
    /// Small enough to stay in the processor's cache.
    private static final int BUFFER_BYTES = 16 * 1024;

    /// The interval in bytes at which a response checks whether there is memory left.
    private static final int STEP_BYTES = 1 << 20;

    private final ResponseHeader header;
    private final Function<KeySink, Result.Ranged> keys;
    private final BooleanSupplier buffersFull;
    private @Nullable RuntimeException failure;
    private int sentBytes;

    /// @param keys reads the keys and passes them on
    /// @param buffersFull whether there is no memory left for more of a large response
    LazyRangeResponse(
            ResponseHeader header,
            Function<KeySink, Result.Ranged> keys,
            BooleanSupplier buffersFull) {
        this.header = header;
        this.keys = keys;
        this.buffersFull = buffersFull;
    }

    /// If reading fails, the message ends early, and [#requireWhole] throws the exception: gRPC
    /// would leak the buffers of a message that throws. For the same reason, a message for which
    /// there is no memory left ends where it is; its buffers are released when they have been sent.
    @Override
    public int drainTo(OutputStream target) throws IOException {
        CodedOutputStream output = CodedOutputStream.newInstance(target, BUFFER_BYTES);
        try {
            write(output);
            output.flush();
        } catch (OutOfMemoryError noBuffer) {
            failure = new StoreErrorException(StoreError.NO_ROOM_FOR_ANSWER);
        }
        sentBytes = output.getTotalBytesWritten();
        return sentBytes;
    }

    /// The size of the message, once it is drained.
    int sentBytes() {
        return sentBytes;
    }

    @SuppressWarnings("IllegalCatch")
    private void write(CodedOutputStream output) throws IOException {
        RangeResponse.newBuilder().setHeader(header).build().writeTo(output);
        try {
            Result.Ranged ranged = keys.apply(new StreamedKeys(output));
            RangeResponse.newBuilder()
                    .setMore(ranged.more())
                    .setCount(ranged.count())
                    .build()
                    .writeTo(output);
        } catch (RuntimeException broken) {
            failure = broken;
        }
    }

    /// Throws the exception that ended the message early, if there was one.
    void requireWhole() {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public int read() {
        throw unreadable();
    }

    @Override
    public int read(byte[] target, int offset, int count) {
        throw unreadable();
    }

    private static UnsupportedOperationException unreadable() {
        return new UnsupportedOperationException(
                "the keys are read only when the message is drained");
    }

    private final class StreamedKeys extends KeyValueEncoder {
        private final CodedOutputStream output;
        private int nextCheck = STEP_BYTES;

        StreamedKeys(CodedOutputStream output) {
            this.output = output;
        }

        @Override
        CodedOutputStream outputFor(int bytes) {
            if (output.getTotalBytesWritten() >= nextCheck) {
                requireMemory();
            }
            return output;
        }

        private void requireMemory() {
            if (buffersFull.getAsBoolean()) {
                throw new StoreErrorException(StoreError.NO_ROOM_FOR_ANSWER);
            }
            nextCheck = output.getTotalBytesWritten() + STEP_BYTES;
        }
    }
}
