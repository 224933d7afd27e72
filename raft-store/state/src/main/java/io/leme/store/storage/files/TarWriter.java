package io.leme.store.storage.files;

import static io.leme.common.tar.TarHeader.BLOCK;

import io.leme.common.tar.TarHeader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Writes the files of one directory as a tar archive (POSIX ustar), which any tar program can
/// unpack. The size is known in advance, and is a multiple of 512 bytes.
public final class TarWriter {
    private final List<Path> files;

    /// @param directory must have no subdirectories and must not change any more
    public TarWriter(Path directory) {
        try (Stream<Path> all = Files.list(directory)) {
            this.files = all.sorted().toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public long sizeBytes() throws IOException {
        long size = 2L * BLOCK;
        for (Path file : files) {
            long content = Files.size(file);
            size += BLOCK + content + TarHeader.padding(content);
        }
        return size;
    }

    public void writeTo(OutputStream target) throws IOException {
        for (Path file : files) {
            long size = Files.size(file);
            String name = file.getFileName().toString();
            target.write(new TarHeader(name, TarHeader.FILE, size).encode(0600));
            if (Files.copy(file, target) != size) {
                throw new IOException(file + " changed its size while it was read");
            }
            target.write(new byte[TarHeader.padding(size)]);
        }
        target.write(new byte[2 * BLOCK]);
    }
}
