package io.leme.store.rpc.convert;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Gets the array behind a byte string, which protobuf shows only to an output.
final class SharedArray extends ByteOutput {
    private byte @Nullable [] last;

    private SharedArray() {}

    /// A copy only if the string has no array to itself. The caller must not modify it.
    static byte[] of(ByteString bytes) {
        var output = new SharedArray();
        try {
            UnsafeByteOperations.unsafeWriteTo(bytes, output);
        } catch (IOException impossible) {
            throw new UncheckedIOException("this output does not fail", impossible);
        }
        byte[] array = output.last;
        return array != null && array.length == bytes.size() ? array : bytes.toByteArray();
    }

    @Override
    public void writeLazy(byte[] value, int offset, int length) {
        last = length == value.length ? value : null;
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
