package io.leme.store.ratis.checkpoint;

import io.leme.common.file.DurableFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.ratis.util.function.CheckedConsumer;

/// A file of a checkpoint, with the checksum of the bytes that were read or written so far.
final class CheckpointFile {
    private final Path path;
    private final CRC32C crc = new CRC32C();
    private long bytes;

    CheckpointFile(Path path) {
        this.path = path;
    }

    /// All files of a directory, by their paths within it.
    static Map<String, CheckpointFile> allIn(Path directory) throws IOException {
        Map<String, CheckpointFile> files = new TreeMap<>();
        for (Path path :
                DurableFiles.tree(directory).stream().filter(Files::isRegularFile).toList()) {
            String name = directory.relativize(path).toString().replace('\\', '/');
            files.put(name, new CheckpointFile(path));
        }
        return files;
    }

    Path path() {
        return path;
    }

    CheckpointRequest.Part part() {
        return new CheckpointRequest.Part(bytes, crc.getValue());
    }

    /// Moves to `offset`, or to the end of a shorter file. Reads nothing if it is there already.
    void seek(long offset) throws IOException {
        if (offset < bytes) {
            crc.reset();
            bytes = 0;
        }
        readUpTo(offset, _ -> {});
    }

    /// Reads on. A piece is valid only during its call.
    void readUpTo(long offset, CheckedConsumer<ByteBuffer, IOException> pieces) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            long end = Math.clamp(offset, 0, channel.size());
            var piece =
                    ByteBuffer.allocate(Math.clamp(end - bytes, 0, CheckpointFrame.PIECE_BYTES));
            while (bytes < end) {
                piece.clear().limit((int) Math.min(piece.capacity(), end - bytes));
                if (channel.read(piece, bytes) < 0) {
                    throw new EOFException(path + " has become shorter");
                }
                count(piece.flip());
                pieces.accept(piece);
            }
        }
    }

    void append(ByteBuffer piece) throws IOException {
        count(piece);
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.APPEND)) {
            while (piece.hasRemaining()) {
                channel.write(piece);
            }
        }
    }

    private void count(ByteBuffer piece) {
        bytes += piece.remaining();
        crc.update(piece.duplicate());
    }
}
