package io.leme.store.lives;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Copies the files of a running member as they are at one moment, which is what a kill leaves.
final class CrashImage {
    private static final int MAX_READS = 10_000;

    private CrashImage() {}

    /// Reads all files until they are the same twice in a row.
    static void copy(Path from, Path to) throws IOException {
        Optional<Map<Path, ByteBuffer>> last = Optional.empty();
        for (int reads = 0; reads < MAX_READS; reads++) {
            Optional<Map<Path, ByteBuffer>> files = read(from);
            if (files.isPresent() && files.equals(last)) {
                for (var file : files.get().entrySet()) {
                    Path target = to.resolve(file.getKey());
                    Files.createDirectories(target.getParent());
                    Files.write(target, file.getValue().array());
                }
                return;
            }
            last = files;
        }
        throw new IOException("the files in " + from + " keep changing");
    }

    private static Optional<Map<Path, ByteBuffer>> read(Path directory) {
        Map<Path, ByteBuffer> files = new HashMap<>();
        try {
            for (Path file :
                    DurableFiles.tree(directory).stream()
                            .filter(Files::isRegularFile)
                            .sorted()
                            .toList()) {
                files.put(directory.relativize(file), ByteBuffer.wrap(Files.readAllBytes(file)));
            }
            return Optional.of(files);
        } catch (IOException | UncheckedIOException renamed) {
            return Optional.empty();
        }
    }
}
