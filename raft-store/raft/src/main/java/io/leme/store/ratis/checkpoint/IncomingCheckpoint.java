package io.leme.store.ratis.checkpoint;

import io.leme.common.file.DurableFiles;
import io.leme.store.consensus.LogPosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Writes the files of a checkpoint, checks them and syncs them to disk. They outlast a failed
/// attempt and a restart, so that the next attempt fetches only the rest.
///
/// Threads: one at a time.
final class IncomingCheckpoint {
    /// The most that is left free beside a checkpoint, for the log and for flushes.
    private static final long MAX_SPARE_BYTES = 64 << 20;

    /// What earlier repairs have left beside the directory, and no member needs.
    private static final List<String> LEFTOVERS =
            List.of("repair.incoming", "state/damaged", "raft/damaged");

    private final Path directory;
    private final Map<String, CheckpointFile> files = new HashMap<>();
    private final Set<String> kept = new HashSet<>();
    private @Nullable LogPosition position;
    private CheckpointFrame.@Nullable FileStart started;
    private long totalBytes;
    private long bytesAtBegin;
    private int checkedFiles;
    private boolean complete;

    IncomingCheckpoint(Path directory) {
        this.directory = directory.normalize();
    }

    Path directory() {
        return directory;
    }

    /// Begins an attempt. The first one reads the files that an earlier process has left.
    CheckpointRequest begin(long atLeast) throws IOException {
        kept.clear();
        position = null;
        started = null;
        totalBytes = 0;
        checkedFiles = 0;
        complete = false;
        Files.createDirectories(directory);
        if (files.isEmpty()) {
            files.putAll(CheckpointFile.allIn(directory));
        }
        Map<String, CheckpointRequest.Part> parts = new HashMap<>();
        for (var named : files.entrySet()) {
            named.getValue().seek(Long.MAX_VALUE);
            parts.put(named.getKey(), named.getValue().part());
        }
        bytesAtBegin = presentBytes();
        return new CheckpointRequest(atLeast, parts);
    }

    /// After an exception the files have to be discarded.
    void accept(CheckpointFrame frame) throws IOException {
        switch (frame) {
            case CheckpointFrame.Size(long bytes) -> totalBytes = bytes;
            case CheckpointFrame.Kept(String name) -> kept.add(name);
            case CheckpointFrame.Position(LogPosition at) -> {
                deleteUnlessKept();
                requireRoom();
                position = at;
            }
            case CheckpointFrame.FileStart start -> {
                if (!files.containsKey(start.name())) {
                    files.put(start.name(), create(start.name()));
                }
                started = start;
            }
            case CheckpointFrame.Piece(ByteBuffer bytes) -> startedFile().append(bytes);
            case CheckpointFrame.FileEnd(long crc32c) -> endFile(crc32c);
            case CheckpointFrame.End(int sent) -> {
                if (sent != checkedFiles || sent != files.size()) {
                    throw new IOException(checkedFiles + " of " + sent + " files arrived");
                }
                DurableFiles.force(directory);
                DurableFiles.force(directory.resolve(".."));
                complete = true;
            }
        }
    }

    /// Whether this attempt has left more bytes here than it found.
    boolean isAdvanced() {
        return presentBytes() > bytesAtBegin;
    }

    private long presentBytes() {
        return files.values().stream().mapToLong(file -> file.part().bytes()).sum();
    }

    /// The position of the checkpoint, when all of it is checked and on disk.
    Optional<LogPosition> completed() {
        return Optional.ofNullable(position).filter(_ -> complete);
    }

    void discard() throws IOException {
        files.clear();
        DurableFiles.remove(directory);
    }

    private void deleteUnlessKept() throws IOException {
        for (var named : files.entrySet()) {
            if (!kept.contains(named.getKey())) {
                Files.delete(named.getValue().path());
            }
        }
        files.keySet().retainAll(kept);
    }

    /// The leftovers give way only to a copy that needs their room, because they show the damage.
    private void requireRoom() throws IOException {
        long missing = totalBytes - presentBytes();
        long needed = missing + Math.min(totalBytes / 8, MAX_SPARE_BYTES);
        FileStore disk = Files.getFileStore(directory);
        for (String name : LEFTOVERS) {
            if (missing > 0 && needed > disk.getUsableSpace()) {
                DurableFiles.remove(directory.resolveSibling(name));
            }
        }
        long free = disk.getUsableSpace();
        if (missing > 0 && needed > free) {
            throw new IOException(
                    ("no room for a copy of the state: it needs %d bytes in %s, and %d are free."
                                    + " Enlarge the disk, or replace this member")
                            .formatted(needed, directory, free));
        }
    }

    private CheckpointFile create(String name) throws IOException {
        Path path = directory.resolve(name).normalize();
        if (!path.startsWith(directory) || path.equals(directory)) {
            throw new IOException("a checkpoint file outside of its directory: " + name);
        }
        Files.createDirectories(path.getParent());
        return new CheckpointFile(Files.createFile(path));
    }

    private CheckpointFile startedFile() throws IOException {
        CheckpointFile file = started == null ? null : files.get(started.name());
        if (file == null) {
            throw new IOException("data outside of a file");
        }
        return file;
    }

    private void endFile(long crc32c) throws IOException {
        CheckpointFile file = startedFile();
        long bytes = Objects.requireNonNull(started).bytes();
        if (Files.size(file.path()) != bytes || file.part().crc32c() != crc32c) {
            throw new IOException(file.path().getFileName() + " arrived damaged");
        }
        DurableFiles.force(file.path());
        started = null;
        checkedFiles++;
    }
}
