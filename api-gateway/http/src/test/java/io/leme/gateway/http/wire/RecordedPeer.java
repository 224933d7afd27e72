package io.leme.gateway.http.wire;

import io.leme.gateway.http.DuplexStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;

/// A peer that has sent its bytes and has ended.
record RecordedPeer(InputStream in, ByteArrayOutputStream out) implements DuplexStream {
    RecordedPeer(InputStream in) {
        this(in, new ByteArrayOutputStream());
    }

    @Override
    public void close() {}
}
