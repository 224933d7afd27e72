package io.leme.store.storage.rocksdb;

import io.leme.common.file.DurableFiles;
import io.leme.store.storage.CorruptionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// RocksDB's log of the table files that make up a database.
///
/// RocksDB takes a manifest that is cut, or has a wrong length in a record, for a torn write: it
/// opens an older or empty state, and deletes the newer tables. So the name of an empty *marker*
/// file says how much was synced. A marker that is lost or outdated only proves less.
///
/// @param syncedBytes the length up to which all records must be whole
record Manifest(Path directory, String name, long syncedBytes) {
    private static final Pattern MARKER = Pattern.compile("synced\\.(MANIFEST-\\d+)\\.(\\d{1,18})");
    private static final int MAX_CURRENT_BYTES = 64;

    /// No record crosses a block. Its header has a masked CRC32C of type and content, the length of
    /// the content in two bytes, and the type.
    private static final int BLOCK_BYTES = 32 << 10;

    private static final int HEADER_BYTES = 7;
    private static final int MASK_ROTATION = 15;
    private static final int MASK_DELTA = 0xa282ead8;

    static Manifest of(RocksDB database, Path directory) throws RocksDBException {
        RocksDB.LiveFiles live = database.getLiveFiles(false);
        String path =
                live.files.stream()
                        .filter(file -> file.startsWith("/MANIFEST-"))
                        .findAny()
                        .orElseThrow();
        return new Manifest(directory, path.substring(1), live.manifestFileSize);
    }

    /// Accepts a directory without a database, also after a crash while one was created.
    static void verifyBeforeOpen(Path directory) {
        try {
            List<String> names = namesIn(directory);
            if (names.stream().noneMatch(Manifest::provesDatabase)) {
                return;
            }
            String current = readCurrent(directory);
            for (String name : names) {
                Matcher marker = MARKER.matcher(name);
                if (marker.matches() && marker.group(1).equals(current)) {
                    new Manifest(directory, current, Long.parseLong(marker.group(2))).verify();
                }
            }
        } catch (IOException e) {
            throw RocksFailures.translate(directory, e);
        }
    }

    private static boolean provesDatabase(String name) {
        return name.equals("CURRENT") || TableFile.isNamed(name) || MARKER.matcher(name).matches();
    }

    /// Verifies the synced records, and that `CURRENT` names a manifest.
    void verify() {
        Path file = directory.resolve(name);
        try (InputStream content = Files.newInputStream(file)) {
            var _ = readCurrent(directory);
            for (long offset = 0; offset < syncedBytes; offset += BLOCK_BYTES) {
                int length = (int) Math.min(BLOCK_BYTES, syncedBytes - offset);
                byte[] block = content.readNBytes(length);
                if (block.length < length) {
                    throw new CorruptionException(file + " is cut short");
                }
                if (!hasIntactRecords(block)) {
                    throw new CorruptionException(file + " fails its checksum");
                }
            }
        } catch (IOException e) {
            throw RocksFailures.translate(file, e);
        }
    }

    private static boolean hasIntactRecords(byte[] block) {
        ByteBuffer records = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
        while (records.remaining() >= HEADER_BYTES) {
            int expected = Integer.rotateLeft(records.getInt() - MASK_DELTA, MASK_ROTATION);
            int length = Byte.BYTES + Short.toUnsignedInt(records.getShort());
            if (length > records.remaining()) {
                return false;
            }
            var crc = new CRC32C();
            crc.update(block, records.position(), length);
            if ((int) crc.getValue() != expected) {
                return false;
            }
            records.position(records.position() + length);
        }
        return true;
    }

    /// Replaces the marker. Not to be called concurrently.
    void mark() throws IOException {
        Path marker = directory.resolve("synced." + name + "." + syncedBytes);
        List<String> earlier =
                namesIn(directory).stream().filter(MARKER.asMatchPredicate()).toList();
        if (earlier.isEmpty()) {
            Files.createFile(marker);
        }
        for (String other : earlier) {
            Files.move(directory.resolve(other), marker, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static String readCurrent(Path directory) throws IOException {
        Path file = directory.resolve("CURRENT");
        try (InputStream content = Files.newInputStream(file)) {
            var line = new String(content.readNBytes(MAX_CURRENT_BYTES), StandardCharsets.US_ASCII);
            if (!line.matches("MANIFEST-\\d+\n")) {
                throw new CorruptionException(file + " names no manifest");
            }
            String name = line.strip();
            if (Files.notExists(directory.resolve(name))) {
                throw new CorruptionException(file + " names " + name + ", which is missing");
            }
            return name;
        }
    }

    private static List<String> namesIn(Path directory) throws IOException {
        return DurableFiles.children(directory).stream()
                .map(file -> file.getFileName().toString())
                .toList();
    }
}
