package io.leme.store.rpc.kv;

import com.google.protobuf.CodedOutputStream;
import io.leme.store.base.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The encoded keys and values of a range, in memory. Each pair is in one piece as a whole; the
/// first piece is small, because most ranges are.
///
/// Threads: one at a time.
final class EncodedKeyValues extends KeyValueEncoder {
    private static final int FIRST_PIECE_BYTES = 512;

    private final ChunkPool chunks;
    private final List<Piece> pieces = new ArrayList<>();
    private long fullPiecesBytes;
    private int count;
    private Bytes lastKey = Bytes.EMPTY;

    private static final class Piece {
        final byte[] array;
        final CodedOutputStream output;

        Piece(byte[] array) {
            this.array = array;
            this.output = CodedOutputStream.newInstance(array);
        }

        int length() {
            return output.getTotalBytesWritten();
        }
    }

    EncodedKeyValues(ChunkPool chunks) {
        this.chunks = chunks;
    }

    @Override
    public void take(Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
        super.take(key, value, create, mod, version, lease);
        lastKey = key;
        count++;
    }

    int count() {
        return count;
    }

    Bytes lastKey() {
        return lastKey;
    }

    long bytes() {
        return fullPiecesBytes + (pieces.isEmpty() ? 0 : pieces.getLast().length());
    }

    void writeTo(OutputStream target) throws IOException {
        for (Piece piece : pieces) {
            target.write(piece.array, 0, piece.length());
        }
    }

    /// The same bytes for transports that read a message instead of draining it.
    InputStream toStream() {
        List<InputStream> streams =
                pieces.stream()
                        .<InputStream>map(
                                piece -> new ByteArrayInputStream(piece.array, 0, piece.length()))
                        .toList();
        return new SequenceInputStream(Collections.enumeration(streams));
    }

    /// Returns the memory. The bytes must not be read any more.
    void release() {
        pieces.forEach(piece -> chunks.release(piece.array));
        pieces.clear();
    }

    @Override
    CodedOutputStream outputFor(int bytes) {
        if (pieces.isEmpty()) {
            pieces.add(new Piece(new byte[Math.max(bytes, FIRST_PIECE_BYTES)]));
        } else if (pieces.getLast().output.spaceLeft() < bytes) {
            fullPiecesBytes += pieces.getLast().length();
            boolean fits = bytes <= ChunkPool.CHUNK_BYTES;
            pieces.add(new Piece(fits ? chunks.take() : new byte[bytes]));
        }
        return pieces.getLast().output;
    }
}
