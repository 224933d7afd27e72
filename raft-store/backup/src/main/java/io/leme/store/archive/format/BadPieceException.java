package io.leme.store.archive.format;

import java.io.IOException;

/// A piece is missing, damaged, or can't be read with the given key or by this release. Unlike
/// other failures of a bucket, this is permanent. The message begins with the name of the piece.
public final class BadPieceException extends IOException {
    private static final long serialVersionUID = 1L;

    /// @param problem continues a sentence about the piece, such as `is missing`
    public BadPieceException(String piece, String problem) {
        super(piece + " " + problem);
    }

    /// Whether the piece is intact, and has to be read with other keys or with none.
    public boolean needsKey() {
        return getCause() instanceof MissingKeyException;
    }
}
