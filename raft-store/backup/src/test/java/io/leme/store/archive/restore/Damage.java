package io.leme.store.archive.restore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;

/// What may happen to a piece in a folder.
enum Damage {
    FLIPPED_BIT("is damaged"),
    TRUNCATED("is damaged"),
    EMPTIED("is damaged"),
    SWAPPED("it was written as"),
    REMOVED("is missing");

    final String words;

    Damage(String words) {
        this.words = words;
    }

    /// @param other a sound piece
    void strike(Path piece, Path other) throws IOException {
        byte[] bytes = Files.readAllBytes(piece);
        switch (this) {
            case FLIPPED_BIT -> {
                bytes[bytes.length - 40] ^= 1;
                Files.write(piece, bytes);
            }
            case TRUNCATED -> Files.write(piece, Arrays.copyOf(bytes, bytes.length - 1));
            case EMPTIED -> Files.write(piece, new byte[0]);
            case SWAPPED -> Files.copy(other, piece, StandardCopyOption.REPLACE_EXISTING);
            case REMOVED -> Files.delete(piece);
        }
    }
}
