package io.leme.gateway.http;

import java.io.InputStream;
import java.io.OutputStream;

/// Bytes in both directions, read and written by blocking calls.
///
/// Threads: one reader and one writer at a time; any thread may close the stream.
public interface DuplexStream extends AutoCloseable {
    InputStream in();

    /// Not buffered: each write is sent at once, and blocks while the peer does not read.
    OutputStream out();

    /// Ends both directions, and the reads that wait. May be called more than once.
    @Override
    void close();
}
