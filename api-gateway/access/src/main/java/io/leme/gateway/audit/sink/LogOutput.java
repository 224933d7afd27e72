package io.leme.gateway.audit.sink;

import java.io.Closeable;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;

/// Where the lines of the log go.
///
/// Threads: one at a time.
@FunctionalInterface
public interface LogOutput extends Closeable {
    /// Appends whole lines.
    void write(byte[] lines, int length) throws IOException;

    @Override
    default void close() throws IOException {}

    /// The standard output. `System.out` is bypassed, because it hides errors.
    static LogOutput standardOutput() {
        var out = new FileOutputStream(FileDescriptor.out);
        return (lines, length) -> out.write(lines, 0, length);
    }
}
