package io.leme.store.archive.format;

import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.format.PieceCodec.Effort;
import io.leme.store.storage.files.TarReader;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.Consumer;

/// The file of `leme backup`, which is one piece. Its content is the length of a manifest in four
/// bytes, the manifest, and a snapshot. What a manifest holds is up to the caller.
public final class BackupFile {
    private static final String NAME = "backup";
    private static final String MANIFEST_NAME = "manifest";

    private final PieceCodec codec;

    /// Reads a snapshot, before the checksum of the file is compared.
    @FunctionalInterface
    public interface SnapshotReader {
        void read(InputStream snapshot) throws IOException;
    }

    public BackupFile(ArchiveKeys keys) {
        codec = new PieceCodec(keys);
    }

    /// Leaves `target` open.
    public void write(OutputStream target, byte[] manifest, Bucket.Content snapshot)
            throws IOException {
        var _ =
                codec.write(
                        NAME,
                        Effort.USUAL,
                        target,
                        content -> {
                            content.writeInt(manifest.length);
                            content.write(manifest);
                            snapshot.writeTo(content);
                        });
    }

    /// Leaves `source` open. After an exception, what `reader` has got must not be used.
    ///
    /// @param file for messages
    /// @return the manifest
    public byte[] read(Path file, InputStream source, SnapshotReader reader) throws IOException {
        var buffered = new BufferedInputStream(source);
        if (!PieceCodec.begins(buffered)) {
            throw new IOException(
                    file + " is not from 'leme backup'; for a snapshot, see 'leme snapshot'");
        }
        try {
            return codec.read(
                    NAME,
                    buffered,
                    content -> {
                        byte[] manifest = content.readNBytes(content.readInt());
                        reader.read(content);
                        return manifest;
                    });
        } catch (BadPieceException bad) {
            throw explain(file, bad);
        }
    }

    /// Reads a whole file, and checks its snapshot as [io.leme.store.offline.SnapshotFile] does.
    ///
    /// @param work an empty directory with room for one file of the state
    public void verify(Path file, InputStream source, Path work, Consumer<Path> check)
            throws IOException {
        var _ =
                read(
                        file,
                        source,
                        snapshot -> {
                            var summed = new PieceCodec.ChecksummedInput(snapshot);
                            var content = new BufferedInputStream(summed);
                            content.mark(1);
                            // A bbolt database begins with the number of its first page, and a tar
                            // with a name.
                            if (content.read() > 0) {
                                content.reset();
                                new TarReader(content).inspect(work, Long.MAX_VALUE, check);
                            }
                            if (!summed.isIntact()) {
                                throw new IOException(
                                        "the checksum of its snapshot does not match");
                            }
                        });
    }

    /// Encrypts a manifest alone.
    public byte[] seal(byte[] manifest) throws IOException {
        var sealed = new ByteArrayOutputStream();
        var _ = codec.write(MANIFEST_NAME, Effort.USUAL, sealed, to -> to.write(manifest));
        return sealed.toByteArray();
    }

    public byte[] open(byte[] sealed) throws IOException {
        try {
            return codec.read(
                    MANIFEST_NAME, new ByteArrayInputStream(sealed), InputStream::readAllBytes);
        } catch (BadPieceException bad) {
            throw explain("the record of keys and settings", bad);
        }
    }

    private static IOException explain(Object subject, BadPieceException bad) {
        Throwable cause = bad.getCause();
        return new IOException(
                cause == null
                        ? subject + " is cut off or changed: its checksum does not match"
                        : subject + " cannot be read: " + cause.getMessage(),
                bad);
    }
}
