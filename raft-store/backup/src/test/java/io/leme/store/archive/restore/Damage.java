package io.leme.store.archive.restore;

import io.leme.testbed.fault.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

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
        long size = Files.size(piece);
        switch (this) {
            case FLIPPED_BIT -> FileDamage.FLIPPED.applyAt(piece, size - 40, 0);
            case TRUNCATED -> FileDamage.CUT.applyAt(piece, size - 1, 0);
            case EMPTIED -> FileDamage.CUT.applyAt(piece, 0, 0);
            case SWAPPED -> Files.copy(other, piece, StandardCopyOption.REPLACE_EXISTING);
            case REMOVED -> Files.delete(piece);
        }
    }
}
