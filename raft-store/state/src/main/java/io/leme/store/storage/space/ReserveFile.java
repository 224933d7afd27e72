package io.leme.store.storage.space;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/// A file without meaning that occupies disk space until the space is needed.
final class ReserveFile {
    private static final int BLOCK_BYTES = 256 << 10;

    private final Path file;

    ReserveFile(Path directory) {
        this.file = directory.resolve("reserve");
    }

    /// 0 if it does not exist.
    long bytes() {
        return file.toFile().length();
    }

    /// Appends random bytes, because a file system that compresses would store no zeros.
    void growTo(long bytes) throws IOException {
        var random = new SplittableRandom();
        byte[] block = new byte[BLOCK_BYTES];
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long left = bytes - channel.size(); left > 0; ) {
                random.nextBytes(block);
                left -= channel.write(ByteBuffer.wrap(block, 0, (int) Math.min(left, BLOCK_BYTES)));
            }
        }
    }

    /// Syncs the change, because a journal releases the blocks only when it commits.
    void shrinkTo(long bytes) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(bytes);
            channel.force(true);
        }
    }
}
