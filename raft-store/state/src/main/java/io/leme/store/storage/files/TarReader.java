package io.leme.store.storage.files;

import static io.leme.common.tar.TarHeader.BLOCK;

import io.leme.common.file.DurableFiles;
import io.leme.common.tar.TarHeader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Unpacks archives of a [TarWriter], which hold the regular files of one directory. Refuses all
/// other entries, and file names that lead out of the directory.
public final class TarReader {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    private final InputStream archive;

    public TarReader(InputStream archive) {
        this.archive = archive;
    }

    /// Unpacks the files into `directory`, which must exist and be empty.
    ///
    /// @throws IOException also when the archive is malformed
    public void unpack(Path directory) throws IOException {
        unpack(directory, Long.MAX_VALUE, _ -> {});
    }

    /// Unpacks one file at a time into `directory`, passes it to `check` and deletes it.
    ///
    /// @param roomBytes the size above which a file is refused
    public void inspect(Path directory, long roomBytes, Consumer<Path> check) throws IOException {
        unpack(directory, roomBytes, check.andThen(DurableFiles::deleteTree));
    }

    /// As [#unpack(Path)], but deletes each file that is not `wanted` before it reads the next.
    public void unpackOnly(Path directory, Predicate<Path> wanted) throws IOException {
        unpack(
                directory,
                Long.MAX_VALUE,
                file -> {
                    if (!wanted.test(file)) {
                        DurableFiles.deleteTree(file);
                    }
                });
    }

    private void unpack(Path directory, long roomBytes, Consumer<Path> unpacked)
            throws IOException {
        for (byte[] block = block(); block[0] != 0; block = block()) {
            TarHeader header = regularFile(block);
            String name = header.name();
            if (!NAME.matcher(name).matches()) {
                throw new IOException("invalid file name in the archive: " + name);
            }
            long size = header.sizeBytes();
            if (size > roomBytes) {
                throw new IOException("the disk has no room for " + name);
            }
            copy(directory.resolve(name), size);
            unpacked.accept(directory.resolve(name));
        }
    }

    private void copy(Path file, long size) throws IOException {
        try (OutputStream target = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
            byte[] buffer = new byte[64 * 1024];
            long left = size;
            while (left > 0) {
                int count = archive.readNBytes(buffer, 0, (int) Math.min(buffer.length, left));
                if (count == 0) {
                    throw new EOFException("the archive ends within " + file.getFileName());
                }
                target.write(buffer, 0, count);
                left -= count;
            }
        }
        archive.skipNBytes(TarHeader.padding(size));
    }

    private byte[] block() throws IOException {
        byte[] block = archive.readNBytes(BLOCK);
        if (block.length < BLOCK) {
            throw new EOFException("the archive is truncated");
        }
        return block;
    }

    private static TarHeader regularFile(byte[] block) throws IOException {
        return TarHeader.parse(block)
                .filter(header -> header.type() == TarHeader.FILE && TarHeader.isUstar(block))
                .orElseThrow(() -> new IOException("not an archive of a state"));
    }
}
