package io.leme.store.archive.format;

import io.leme.common.digest.Digests;
import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.format.PieceCodec.Effort;
import io.leme.store.consensus.LogPosition;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.files.TarReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/// Writes and reads the pieces of an archive. Thread-safe.
///
/// Writing returns the size of the piece in bytes. Reading throws [BadPieceException] for a piece
/// that is missing or can't be used, and another `IOException` when the bucket has failed.
public final class Pieces {
    /// The [#fingerprint] of a head that is missing.
    public static final long NO_HEAD = 0;

    /// A segment of this size shows a load at which compression would slow the writes.
    private static final int HEAVY_SEGMENT_BYTES = 3 << 20;

    private final Bucket bucket;
    private final PieceCodec codec;
    private final Opener opener;

    public Pieces(Bucket bucket, PieceCipher cipher) {
        this(bucket, new PieceCodec(cipher), bucket::get);
    }

    private Pieces(Bucket bucket, PieceCodec codec, Opener opener) {
        this.bucket = bucket;
        this.codec = codec;
        this.opener = opener;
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

    /// A head as it was put into the bucket.
    public record StoredHead(long bytes, long fingerprint) {}

    public StoredHead writeHead(Head head) throws IOException {
        var bytes = new ByteArrayOutputStream();
        codec.write(head.name().toString(), Effort.USUAL, bytes, head::writeTo);
        bucket.put(head.name().toString(), bytes::writeTo);
        return new StoredHead(bytes.size(), fingerprintOf(bytes.toByteArray()));
    }

    /// A hash of the bytes of a head, which needs no key.
    public long fingerprint(HeadName name) throws IOException {
        try (InputStream source = bucket.get(name.toString())) {
            return fingerprintOf(source.readAllBytes());
        } catch (NoSuchFileException none) {
            return NO_HEAD;
        }
    }

    /// The fingerprint of the head with the highest term.
    public long fingerprint(Timeline timeline) throws IOException {
        List<HeadName> heads = new Catalog(bucket).heads(timeline);
        return heads.isEmpty() ? NO_HEAD : fingerprint(heads.getLast());
    }

    private static long fingerprintOf(byte[] piece) {
        return ByteBuffer.wrap(Digests.sha256().digest(piece)).getLong();
    }

    /// Opens the bytes of a piece, as [Bucket#get] does.
    @FunctionalInterface
    public interface Opener {
        InputStream open(String name) throws IOException;
    }

    /// The same pieces, read through `other`.
    public Pieces through(Opener other) {
        return new Pieces(bucket, codec, other);
    }

    /// Unpacks the files of a base into `directory`, which must exist and be empty. After an
    /// exception they must not be used.
    ///
    /// @return the last entry in the state
    public LogPosition unpackBase(BaseName name, Path directory) throws IOException {
        return readBase(name, "into " + directory, tar -> tar.unpack(directory));
    }

    /// Reads the files of a base.
    @FunctionalInterface
    public interface BaseFiles {
        void read(TarReader tar) throws IOException;
    }

    /// Like [#checkBase], and also refuses a base whose files were damaged before it was written.
    ///
    /// @param check throws [CorruptionException] for such files
    public void verifyBase(BaseName name, BaseFiles check) throws IOException {
        var _ = readBase(name, "to verify it", check);
    }

    private LogPosition readBase(BaseName name, String purpose, BaseFiles files)
            throws IOException {
        var failure = new AtomicReference<Exception>();
        LogPosition position =
                read(
                        name.toString(),
                        content -> {
                            var last = new LogPosition(content.readLong(), name.index());
                            try {
                                files.read(new TarReader(content));
                            } catch (IOException
                                    | StorageException
                                    | UncheckedIOException unpacking) {
                                failure.set(unpacking);
                            }
                            return last;
                        });
        Exception cause = failure.get();
        if (cause instanceof CorruptionException) {
            throw new BadPieceException(
                    name.toString(), "holds a damaged state: " + cause.getMessage());
        }
        // The piece is intact, so the failure is a local one, such as a full disk.
        if (cause != null) {
            throw new IOException(
                    "cannot unpack %s %s: %s".formatted(name, purpose, cause.getMessage()), cause);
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
        try (InputStream source = opener.open(name)) {
            return codec.read(name, source, decoder);
        } catch (NoSuchFileException none) {
            throw new BadPieceException(name, "is missing");
        }
    }
}
