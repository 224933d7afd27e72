package io.leme.store.storage.space;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file system to which a member writes, with its reserve file.
///
/// A running member gives up half of the reserve at most, because the program that has filled the
/// disk may take that too. The other half is for the next start.
///
/// Threads: one at a time.
public final class Volume {
    private static final Logger LOG = LoggerFactory.getLogger(Volume.class);

    /// While this much is free, the reserve has only [#STEP_BYTES], which is enough for a start.
    private static final long PLENTY_BYTES = 8L << 30;

    /// The reserve grows by this much in one check, so that it does not delay syncs of the log.
    private static final long STEP_BYTES = 8 << 20;

    private final Path directory;
    private final Supplier<FreeSpace> space;
    private final ReserveFile reserve;

    /// The available and the needed space of a file system. Both include the reserve file.
    public record Room(
            Path directory,
            DiskMargins margins,
            long freeBytes,
            long reserveBytes,
            long neededBytes) {
        public long availableBytes() {
            return freeBytes + reserveBytes;
        }

        /// The bytes that the member may still fill; negative when it has too little.
        public long spareBytes() {
            return availableBytes() - neededBytes;
        }

        /// Whether the disk is so far from full that the reserve is not written yet.
        public boolean hasPlenty() {
            return freeBytes > PLENTY_BYTES;
        }

        /// Whether so much is spare that the disk is not full again at once.
        public boolean hasMargin() {
            return spareBytes() > margins.workingBytes();
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "the disk of %s has %.1f MB available, and %.1f MB are needed",
                    directory,
                    availableBytes() / 1048576.0,
                    neededBytes / 1048576.0);
        }
    }

    private Volume(Path directory, Supplier<FreeSpace> space) {
        this.directory = directory;
        this.space = space;
        this.reserve = new ReserveFile(directory);
    }

    /// Prepares the file system of `directory` for a start: gives up the reserve if the start may
    /// need it.
    ///
    /// @throws IOException when there is too little space even then
    public static Volume open(Path directory) throws IOException {
        return open(directory, () -> FreeSpace.of(directory));
    }

    /// As above, with another measure of the file system.
    public static Volume open(Path directory, Supplier<FreeSpace> space) throws IOException {
        Volume volume = new Volume(directory, space);
        FreeSpace before = space.get();
        DiskMargins margins = before.margins();
        if (before.freeBytes() < margins.workingBytes() + margins.reserveBytes()) {
            volume.reserve.shrinkTo(0);
        }
        long free = space.get().freeBytes();
        if (free < DiskMargins.START_BYTES) {
            throw new IOException(
                    new Room(directory, margins, free, 0, DiskMargins.START_BYTES)
                            + " to start: delete other files, or enlarge the disk");
        }
        return volume;
    }

    /// Measures the file system, and grows or shrinks the reserve.
    ///
    /// @param unflushedBytes what the member has still to write here
    public Room check(long unflushedBytes) {
        FreeSpace now = space.get();
        DiskMargins margins = now.margins();
        long held = reserve.bytes();
        long working = margins.workingBytes() + unflushedBytes;
        long full = margins.reserveBytes();
        Room room = new Room(directory, margins, now.freeBytes(), held, working + full);
        long wanted = room.hasPlenty() ? STEP_BYTES : full;
        try {
            if (room.spareBytes() >= 0 && held < wanted) {
                reserve.growTo(Math.min(wanted, held + STEP_BYTES));
            } else if (now.freeBytes() < working && held > full / 2) {
                reserve.shrinkTo(full / 2);
            }
        } catch (IOException e) {
            // The disk was filled since it was measured. The next check reports that.
            LOG.debug("cannot resize the reserve in {}", directory, e);
        }
        return room;
    }

    /// A placeholder file that occupies disk space until the space is needed.
    private static final class ReserveFile {
        private static final int BLOCK_BYTES = 256 << 10;

        private final Path file;

        ReserveFile(Path directory) {
            this.file = directory.resolve("reserve");
        }

        /// 0 if it does not exist.
        long bytes() {
            return file.toFile().length();
        }

        /// Appends random bytes, because a file system that compresses would store no zeros.
        void growTo(long bytes) throws IOException {
            var random = new SplittableRandom();
            byte[] block = new byte[BLOCK_BYTES];
            try (FileChannel channel =
                    FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                for (long left = bytes - channel.size(); left > 0; ) {
                    random.nextBytes(block);
                    left -=
                            channel.write(
                                    ByteBuffer.wrap(block, 0, (int) Math.min(left, BLOCK_BYTES)));
                }
            }
        }

        /// Syncs the change, because a journal releases the blocks only when it commits.
        void shrinkTo(long bytes) throws IOException {
            if (Files.exists(file)) {
                DurableFiles.truncate(file, bytes);
            }
        }
    }
}
