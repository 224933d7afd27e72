package io.leme.gateway.http.wire;

import io.leme.gateway.http.DuplexStream;
import io.leme.machinery.stream.ChunkOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// A stream of a [SpdyConnection].
public final class SpdyStream implements DuplexStream {
    private static final int BUFFER_BYTES = 16 * 1024;

    private final SpdyConnection connection;
    private final int id;
    private final Map<String, String> headers;
    private final BytePipe received = new BytePipe(BUFFER_BYTES);
    private final AtomicBoolean finished = new AtomicBoolean();

    SpdyStream(SpdyConnection connection, int id, Map<String, String> headers) {
        this.connection = connection;
        this.id = id;
        this.headers = headers;
    }

    /// A header of the frame that opened the stream; empty if absent.
    ///
    /// @param name in lower case
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /// Must be read or closed, because unread data stops the whole connection.
    @Override
    public InputStream in() {
        return received;
    }

    @Override
    public OutputStream out() {
        return new ChunkOutputStream(chunk -> connection.send(id, chunk, false));
    }

    /// Drops what the peer has sent and will send.
    public void dropInput() {
        received.close();
    }

    /// Tells the peer that nothing more will be sent.
    public void finish() {
        try {
            if (!finished.getAndSet(true)) {
                connection.send(id, new byte[0], true);
            }
        } catch (IOException _) {
            // The peer has reset the stream, or has disconnected.
        }
    }

    @Override
    public void close() {
        dropInput();
        finish();
        connection.forget(id);
    }

    BytePipe received() {
        return received;
    }
}
