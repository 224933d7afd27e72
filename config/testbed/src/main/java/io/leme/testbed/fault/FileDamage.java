package io.leme.testbed.fault;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a faulty disk does to a file.
public enum FileDamage {
    FLIPPED,
    CUT,
    MISSING;

    /// RocksDB's notes for people, and what is written anew at each start.
    private static final Pattern UNREAD = Pattern.compile("LOG.*|OPTIONS.*|probe|.*\\.(tmp|lock)");

    private static final int EVIDENCE_BYTES = 64;

    /// Where a file was damaged.
    ///
    /// @param evidence the bytes up to and including that place, as the damage has left them
    public record Place(Path file, long offset, String evidence) {
        /// Whether the damaged file is still in its place.
        public boolean remains() {
            return !evidence.isEmpty() && evidence.equals(bytesUpTo(file, offset));
        }

        @Override
        public String toString() {
            return file.getFileName() + " at " + offset;
        }
    }

    /// Flips a bit of the byte at the offset, cuts the file there, or deletes it.
    public Place applyAt(Path file, long offset, int bit) throws IOException {
        try (var channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            switch (this) {
                case FLIPPED -> {
                    var one = ByteBuffer.allocate(1);
                    if (channel.read(one, offset) < 1) {
                        throw new EOFException(file + " has no byte at " + offset);
                    }
                    channel.write(one.put(0, (byte) (one.get(0) ^ (1 << bit))).rewind(), offset);
                }
                case CUT -> channel.truncate(offset);
                case MISSING -> Files.delete(file);
            }
            channel.force(false);
        }
        return new Place(file, offset, bytesUpTo(file, offset));
    }

    /// Damages the [#largest] file in its middle.
    public void applyTo(Path directory, String sort) throws IOException {
        Path file = largest(directory, sort);
        var _ = applyAt(file, Files.size(file) / 2, 0);
    }

    /// Of the files directly in the directory whose names contain `sort`; the newest of equal ones.
    public static Path largest(Path directory, String sort) {
        return filesIn(directory, name -> name.contains(sort)).reversed().stream()
                .filter(file -> directory.equals(file.getParent()))
                .max(Comparator.comparingLong(file -> file.toFile().length()))
                .orElseThrow();
    }

    /// @return empty if no file has data
    public static List<Place> flipAnyBitIn(Path directory, RandomGenerator random)
            throws IOException {
        var files = new ArrayList<>(filesIn(directory, UNREAD.asMatchPredicate().negate()));
        Collections.shuffle(files, random);
        for (Path file : files) {
            int used = usedBytes(file);
            if (used > 0) {
                return List.of(
                        FLIPPED.applyAt(file, random.nextInt(used), random.nextInt(Byte.SIZE)));
            }
        }
        return List.of();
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

    /// The size of a file without the zeros at its end, which may be allocated in advance.
    public static int usedBytes(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        int used = content.length;
        while (used > 0 && content[used - 1] == 0) {
            used--;
        }
        return used;
    }

    private static String bytesUpTo(Path file, long offset) {
        long from = Math.max(0, offset - EVIDENCE_BYTES);
        var bytes = ByteBuffer.allocate((int) (offset + 1 - from));
        try (var channel = FileChannel.open(file)) {
            var _ = channel.read(bytes, from);
            return StandardCharsets.ISO_8859_1.decode(bytes.flip()).toString();
        } catch (NoSuchFileException _) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
