package io.leme.store.storage.files;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Unpacks archives of a [TarWriter], which hold the regular files of one directory. Refuses all
/// other entries, and file names that lead out of the directory.
public final class TarReader {
    private static final int BLOCK = 512;
    private static final int CHECKSUM_AT = 148;
    private static final int CHECKSUM_END = 156;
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

    private void unpack(Path directory, long roomBytes, Consumer<Path> unpacked)
            throws IOException {
        for (byte[] header = block(); !isEnd(header); header = block()) {
            check(header);
            String name = text(header, 0, 100);
            if (!NAME.matcher(name).matches()) {
                throw new IOException("invalid file name in the archive: " + name);
            }
            long size = number(header, 124, 12);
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
        archive.skipNBytes((BLOCK - size % BLOCK) % BLOCK);
    }

    private byte[] block() throws IOException {
        byte[] block = archive.readNBytes(BLOCK);
        if (block.length < BLOCK) {
            throw new EOFException("the archive is truncated");
        }
        return block;
    }

    private static boolean isEnd(byte[] header) {
        return header[0] == 0;
    }

    private static void check(byte[] header) throws IOException {
        int sum = 0;
        for (int i = 0; i < BLOCK; i++) {
            boolean isChecksum = i >= CHECKSUM_AT && i < CHECKSUM_END;
            sum += isChecksum ? ' ' : Byte.toUnsignedInt(header[i]);
        }
        boolean isRegularFile = header[156] == '0' && text(header, 257, 5).equals("ustar");
        if (!isRegularFile || sum != number(header, CHECKSUM_AT, 8)) {
            throw new IOException("not an archive of a state");
        }
    }

    private static String text(byte[] header, int offset, int length) {
        int end = offset;
        while (end < offset + length && header[end] != 0) {
            end++;
        }
        return new String(header, offset, end - offset, StandardCharsets.US_ASCII);
    }

    private static long number(byte[] header, int offset, int length) throws IOException {
        String digits = text(header, offset, length).strip();
        try {
            return Long.parseLong(digits, 8);
        } catch (NumberFormatException malformed) {
            throw new IOException("not an archive of a state", malformed);
        }
    }
}
