package io.leme.store.ratis.log;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.leme.common.file.DurableFiles;
import io.leme.store.consensus.LogPosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The last entry that this member has applied, in a file that outlasts a crash of the process
/// (etcd: the commit index in `HardState`).
///
/// The state on disk may be thousands of entries old, and Ratis does not keep its commit index.
/// Without the marker, a member that finds no leader after a crash would answer serializable reads
/// with keys and permissions from long before those that it has already served.
///
/// The file is mapped, so that an entry costs no system call, and it is never synced. It has term,
/// index and a CRC-32C of both. An old or a damaged marker is harmless: "this entry is committed"
/// stays true, and without a marker the member waits for a leader to say so.
///
/// The file also has the index of the last entry that was synced, and the complement of that index.
/// With it [LogInspection] tells damage from a torn write, and notices a log that was cut short. It
/// may be too low after a power loss, but never too high.
///
/// Tests: `AppliedMarkerTest`, `ReplicationTest`.
public final class AppliedMarker {
    private static final Logger LOG = LoggerFactory.getLogger(AppliedMarker.class);

    private static final int INDEX_AT = Long.BYTES;
    private static final int CHECKSUM_AT = 2 * Long.BYTES;
    private static final int SYNCED_AT = 3 * Long.BYTES;
    private static final int COMPLEMENT_AT = 4 * Long.BYTES;
    private static final int BYTES = 5 * Long.BYTES;
    private static final String FILE = "applied";

    private final ByteBuffer file;
    private final ByteBuffer checked = ByteBuffer.allocate(CHECKSUM_AT);
    private final CRC32C crc = new CRC32C();
    private LogPosition position;

    private AppliedMarker(ByteBuffer file) {
        this.file = file;
        var found = new LogPosition(file.getLong(0), file.getLong(INDEX_AT));
        position = file.getInt(CHECKSUM_AT) == checksum(found) ? found : LogPosition.NONE;
    }

    /// Keeps the marker in memory if its file cannot be written, so that a member still starts on a
    /// full disk.
    ///
    /// @param directory that of the whole log
    public static AppliedMarker open(Path directory) {
        Path path = directory.resolve(FILE);
        try (FileChannel channel = FileChannel.open(path, CREATE, READ, WRITE)) {
            // Written, because a hole in a mapped file may find no space later.
            long size = channel.size();
            if (size < BYTES) {
                channel.write(ByteBuffer.allocate(BYTES - (int) size), size);
            }
            return new AppliedMarker(channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES));
        } catch (IOException failure) {
            LOG.warn("cannot keep the last applied entry in {}: {}", path, failure.toString());
            return inMemory();
        }
    }

    /// A marker without a file, which knows of no entry yet.
    public static AppliedMarker inMemory() {
        return new AppliedMarker(ByteBuffer.allocate(BYTES));
    }

    /// For a member that gives up its entries.
    static void delete(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(FILE));
        DurableFiles.force(directory);
    }

    /// Called by the thread that writes the log, after a sync and before it is acknowledged.
    public void synced(long index) {
        file.putLong(SYNCED_AT, index).putLong(COMPLEMENT_AT, ~index);
    }

    /// Called before the end of the log is removed, and before the state moves beyond that end.
    /// Returns when this is known on disk.
    public void forgetSynced() {
        synced(-1);
        if (file instanceof MappedByteBuffer mapped) {
            mapped.force();
        }
    }

    /// The last entry that the log or the state must have; -1 if none is known.
    long lastOnDisk() {
        return Math.max(position().index(), lastSynced());
    }

    /// Whether this marker knows of no way by which the state could have reached `index`.
    boolean isOlderThan(long index) {
        return lastSynced() >= 0 && lastOnDisk() < index;
    }

    private long lastSynced() {
        long synced = file.getLong(SYNCED_AT);
        return file.getLong(COMPLEMENT_AT) == ~synced ? synced : -1;
    }

    /// The last entry that was applied, in this process or before; [LogPosition#NONE] if unknown.
    public synchronized LogPosition position() {
        return position;
    }

    /// Ignores entries that are applied again after a start.
    public synchronized void advance(LogPosition applied) {
        if (applied.index() > position.index()) {
            position = applied;
            int checksum = checksum(applied);
            file.putLong(0, applied.term());
            file.putLong(INDEX_AT, applied.index());
            file.putInt(CHECKSUM_AT, checksum);
        }
    }

    private int checksum(LogPosition of) {
        crc.reset();
        crc.update(checked.putLong(0, of.term()).putLong(INDEX_AT, of.index()).array());
        return (int) crc.getValue();
    }
}
