package io.leme.store.offline;

import io.leme.common.digest.Digests;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.files.TarReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.function.Consumer;

/// A snapshot file, as written by `leme snapshot save` and `etcdctl snapshot save`.
public record SnapshotFile(Path path) {
    private static final int BLOCK = 512;
    private static final int DIGEST_BYTES = 32;
    private static final int BOLT_MAGIC = 0xED0CDAED;
    private static final int BOLT_MAGIC_AT = 16;

    /// Reads the whole file and verifies its checksum.
    ///
    /// @return the number of bytes before the checksum
    /// @throws BadSnapshotException when the file is incomplete or damaged
    public long verify() throws IOException {
        long size = Files.size(path);
        long contentSize = size - DIGEST_BYTES;
        if (contentSize <= 0 || contentSize % BLOCK != 0) {
            throw new BadSnapshotException(
                    path + " has no checksum at its end: it is not a snapshot, or was cut short");
        }
        MessageDigest digest = Digests.sha256();
        try (InputStream file = new BufferedInputStream(Files.newInputStream(path))) {
            byte[] buffer = new byte[64 * 1024];
            for (long left = contentSize; left > 0; ) {
                int count = file.readNBytes(buffer, 0, (int) Math.min(buffer.length, left));
                if (count == 0) {
                    throw new BadSnapshotException(path + " became shorter while it was read");
                }
                digest.update(buffer, 0, count);
                left -= count;
            }
            if (!MessageDigest.isEqual(digest.digest(), file.readNBytes(DIGEST_BYTES))) {
                throw new BadSnapshotException(path + " is damaged: its checksum does not match");
            }
        }
        return contentSize;
    }

    /// Verifies the checksum, and passes each file of an archive to `check`, because the member
    /// computed that checksum only while it sent them. Needs room for one file beside the snapshot.
    public void verifyFiles(Consumer<Path> check) throws IOException {
        verify();
        if (isDatabase()) {
            return;
        }
        try (var work = new WorkDirectory(path.resolveSibling("."));
                InputStream content = new BufferedInputStream(Files.newInputStream(path))) {
            new TarReader(content).inspect(work.path(), Long.MAX_VALUE, check);
        } catch (CorruptionException damaged) {
            throw new BadSnapshotException(
                    path + " holds a damaged state: " + damaged.getMessage(), damaged);
        }
    }

    /// The number of bytes before the checksum, if there is one. Does not verify it.
    public long contentBytes() throws IOException {
        long size = Files.size(path);
        return size % BLOCK == DIGEST_BYTES ? size - DIGEST_BYTES : size;
    }

    /// Whether the content is a bbolt database, as etcd writes it, and not an archive.
    public boolean isDatabase() throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            ByteBuffer magic = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            file.read(magic, BOLT_MAGIC_AT);
            return !magic.hasRemaining() && magic.getInt(0) == BOLT_MAGIC;
        }
    }

    /// Verifies an archive and unpacks the files of its state into `directory`, which must exist
    /// and be empty.
    public void unpack(Path directory) throws IOException {
        verify();
        try (InputStream content = new BufferedInputStream(Files.newInputStream(path))) {
            new TarReader(content).unpack(directory);
        } catch (IOException unreadable) {
            throw new BadSnapshotException(
                    path + " cannot be unpacked: " + unreadable.getMessage(), unreadable);
        }
    }
}
