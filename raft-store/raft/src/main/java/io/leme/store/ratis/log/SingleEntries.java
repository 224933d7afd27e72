package io.leme.store.ratis.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Reads single entries of a log that is being written, by their places in its files.
public final class SingleEntries {
    /// A file is renamed when it is closed or truncated, and a listing at that moment may miss it.
    private static final int ATTEMPTS = 3;

    private SingleEntries() {}

    /// @param file one of the names that the segment has in its life
    public static ByteBuffer read(Path file, long offset) throws IOException {
        Path name = file;
        for (int attempt = 0; ; attempt++) {
            try (FileChannel channel = FileChannel.open(name)) {
                return RecordReader.ofOne(channel, offset).next().entry();
            } catch (NoSuchFileException renamed) {
                if (attempt == ATTEMPTS) {
                    throw renamed;
                }
                long first = Segment.of(file).findAny().orElseThrow().first();
                name =
                        Segment.in(file.resolveSibling(".")).stream()
                                .filter(segment -> segment.first() == first)
                                .map(Segment::file)
                                .findAny()
                                .orElse(file);
            }
        }
    }
}
