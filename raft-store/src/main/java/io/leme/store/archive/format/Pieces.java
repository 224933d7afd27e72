package io.leme.store.archive.format;

import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.format.PieceCodec.Effort;
import io.leme.store.consensus.LogPosition;
import io.leme.store.storage.files.TarReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/// Writes and reads the pieces of an archive. Thread-safe.
///
/// Writing returns the size of the piece in bytes. Reading throws [BadPieceException] for a piece
/// that is missing or can't be used, and another `IOException` when the bucket has failed.
public final class Pieces {
    /// A segment of this size shows a load at which compression would slow the writes.
    private static final int HEAVY_SEGMENT_BYTES = 3 << 20;

    private final Bucket bucket;
    private final PieceCodec codec;

    public Pieces(Bucket bucket, PieceCipher cipher) {
        this.bucket = bucket;
        this.codec = new PieceCodec(cipher);
    }

    /// Loads the native library of Zstandard, which would otherwise fail with the first piece.
    public static void requireCompression() throws IOException {
        Zstandard.load();
    }

    /// @param term of the last entry in the state
    /// @param tar writes the tar archive of the state's files
    public long writeBase(BaseName name, long term, Bucket.Content tar) throws IOException {
        return write(
                name.toString(),
                Effort.USUAL,
                content -> {
                    content.writeLong(term);
                    tar.writeTo(content);
                });
    }

    public long writeSegment(Timeline timeline, long writerTerm, LogSegment segment)
            throws IOException {
        var name =
                new SegmentName(
                        timeline,
                        segment.previous().index() + 1,
                        segment.end().index(),
                        writerTerm);
        Effort effort = segment.bytes() < HEAVY_SEGMENT_BYTES ? Effort.USUAL : Effort.LEAST;
        return write(name.toString(), effort, segment::writeTo);
    }

    public long writeHead(Head head) throws IOException {
        return write(head.name().toString(), Effort.USUAL, head::writeTo);
    }

    /// Unpacks the files of a base into `directory`, which must exist and be empty. After an
    /// exception they must not be used.
    ///
    /// @return the last entry in the state
    public LogPosition unpackBase(BaseName name, Path directory) throws IOException {
        var failure = new AtomicReference<IOException>();
        LogPosition position =
                read(
                        name.toString(),
                        content -> {
                            var last = new LogPosition(content.readLong(), name.index());
                            try {
                                new TarReader(content).unpack(directory);
                            } catch (IOException unpacking) {
                                failure.set(unpacking);
                            }
                            return last;
                        });
        // The rest of the piece was read and is sound, so it is not to blame, as for a full disk.
        IOException cause = failure.get();
        if (cause != null) {
            throw new IOException(
                    "cannot unpack %s into %s: %s".formatted(name, directory, cause.getMessage()),
                    cause);
        }
        return position;
    }

    /// Reads and checks a whole base, and returns the last entry in its state.
    public LogPosition checkBase(BaseName name) throws IOException {
        return read(name.toString(), content -> new LogPosition(content.readLong(), name.index()));
    }

    public LogSegment readSegment(SegmentName name) throws IOException {
        return read(name.toString(), content -> LogSegment.read(name, content));
    }

    public Head readHead(HeadName name) throws IOException {
        return read(name.toString(), content -> Head.read(name, content));
    }

    private long write(String name, Effort effort, PieceCodec.Encoder encoder) throws IOException {
        var size = new AtomicLong();
        bucket.put(name, target -> size.set(codec.write(name, effort, target, encoder)));
        return size.get();
    }

    private <T> T read(String name, PieceCodec.Decoder<T> decoder) throws IOException {
        try (InputStream source = bucket.get(name)) {
            return codec.read(name, source, decoder);
        } catch (NoSuchFileException none) {
            throw new BadPieceException(name, "is missing");
        }
    }
}
