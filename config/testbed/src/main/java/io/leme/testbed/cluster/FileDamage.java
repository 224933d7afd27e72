package io.leme.testbed.cluster;

import com.google.protobuf.ByteString;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Damage that was done to a file of a stopped member.
///
/// @param evidence the bytes up to and including the damaged place, as the damage has left them
public record FileDamage(Path file, int offset, ByteString evidence) {
    /// RocksDB's notes for people, and what is written anew at each start.
    private static final Pattern UNREAD = Pattern.compile("LOG.*|OPTIONS.*|probe|.*\\.(tmp|lock)");

    private static final int EVIDENCE_BYTES = 64;

    public enum Kind {
        FLIPPED,
        CUT,
        MISSING
    }

    /// Flips the lowest bit at the offset, cuts the file there, or deletes it.
    public static FileDamage inflict(Kind kind, Path file, int offset) throws IOException {
        switch (kind) {
            case FLIPPED -> flip(file, offset, 0);
            case CUT -> {
                try (var writable = new RandomAccessFile(file.toFile(), "rwd")) {
                    writable.setLength(offset);
                }
            }
            case MISSING -> Files.delete(file);
        }
        return new FileDamage(file, offset, bytesUpTo(file, offset));
    }

    /// @return empty if no file has data
    public static Optional<FileDamage> flipAnyBitIn(Path directory, RandomGenerator random)
            throws IOException {
        var files = new ArrayList<>(filesIn(directory, UNREAD.asMatchPredicate().negate()));
        Collections.shuffle(files, random);
        for (Path file : files) {
            int used = withoutPreallocatedEnd(Files.readAllBytes(file));
            if (used > 0) {
                int offset = random.nextInt(used);
                flip(file, offset, random.nextInt(Byte.SIZE));
                return Optional.of(new FileDamage(file, offset, bytesUpTo(file, offset)));
            }
        }
        return Optional.empty();
    }

    /// The files at any depth that have such a name, sorted, except those that a repair has set
    /// aside. Their member may be running.
    public static List<Path> filesIn(Path directory, Predicate<String> name) {
        File[] entries = directory.toFile().listFiles();
        return Stream.of(entries == null ? new File[0] : entries)
                .filter(entry -> !entry.getName().equals("damaged"))
                .flatMap(entry ->
                        entry.isDirectory()
                                ? filesIn(entry.toPath(), name).stream()
                                : Stream.of(entry.toPath()).filter(_ -> name.test(entry.getName())))
                .sorted()
                .toList();
    }

    /// Whether the member still has the damaged file in its place.
    public boolean remains() throws IOException {
        return !evidence.isEmpty() && evidence.equals(bytesUpTo(file, offset));
    }

    private static void flip(Path file, int offset, int bit) throws IOException {
        try (var writable = new RandomAccessFile(file.toFile(), "rwd")) {
            writable.seek(offset);
            int intact = writable.readByte();
            writable.seek(offset);
            writable.write(intact ^ (1 << bit));
        }
    }

    private static ByteString bytesUpTo(Path file, int offset) throws IOException {
        int from = Math.max(0, offset - EVIDENCE_BYTES);
        var bytes = ByteBuffer.allocate(offset + 1 - from);
        try (var channel = FileChannel.open(file)) {
            var _ = channel.read(bytes, from);
            return ByteString.copyFrom(bytes.flip());
        } catch (NoSuchFileException _) {
            return ByteString.EMPTY;
        }
    }

    private static int withoutPreallocatedEnd(byte[] content) {
        int used = content.length;
        while (used > 0 && content[used - 1] == 0) {
            used--;
        }
        return used;
    }

    @Override
    public String toString() {
        return file.getFileName() + " at " + offset;
    }
}
