package io.leme.store.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteOutput;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/// Gets the array behind the bytes of an entry, which protobuf shows only to an output.
final class EntryBytes extends ByteOutput {
    private @Nullable ByteBuffer last;

    private EntryBytes() {}

    /// The caller must not modify the result.
    static ByteBuffer of(ByteString bytes) {
        var output = new EntryBytes();
        try {
            UnsafeByteOperations.unsafeWriteTo(bytes, output);
        } catch (IOException impossible) {
            throw new UncheckedIOException("this output does not fail", impossible);
        }
        ByteBuffer shared = output.last;
        return shared != null && shared.remaining() == bytes.size()
                ? shared
                : bytes.asReadOnlyByteBuffer();
    }

    @Override
    public void writeLazy(byte[] value, int offset, int length) {
        last = ByteBuffer.wrap(value, offset, length);
    }

    @Override
    public void writeLazy(ByteBuffer value) {}

    @Override
    public void write(byte value) {}

    @Override
    public void write(byte[] value, int offset, int length) {}

    @Override
    public void write(ByteBuffer value) {}
}
