package io.leme.store.rpc.convert;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/// An encoded message that was not built by generated code. gRPC drains it into its buffers without
/// an intermediate copy; the in-process transport reads it.
public abstract class EncodedMessage extends InputStream implements Drainable, KnownLength {
    private final int length;
    private @Nullable InputStream stream;

    protected EncodedMessage(int length) {
        this.length = length;
    }

    protected final int length() {
        return length;
    }

    /// All bytes, for transports that read the message.
    protected abstract InputStream toStream();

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

    private InputStream stream() {
        InputStream opened = stream;
        if (opened == null) {
            opened = toStream();
            stream = opened;
        }
        return opened;
    }
}
