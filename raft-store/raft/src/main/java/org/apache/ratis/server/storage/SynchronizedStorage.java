package org.apache.ratis.server.storage;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.NullMarked;

/// A storage that writes one configuration at a time, and remembers a write that has failed.
///
/// Threads: any.
@NullMarked
public final class SynchronizedStorage extends RaftStorageImpl {
    private volatile boolean failed;

    /// Opens nothing, because the caller gives it the files of `opened`.
    public SynchronizedStorage(RaftStorage opened) {
        super(
                opened.getStorageDir().getRoot(),
                SizeInBytes.valueOf(0),
                StartupOption.RECOVER,
                opened.getLogCorruptionPolicy());
    }

    /// Reads the file back before the next write, because Ratis only logs a failure.
    @Override
    public synchronized void writeRaftConfiguration(LogEntryProto entry) {
        super.writeRaftConfiguration(entry);
        RaftConfiguration saved = readRaftConfiguration();
        if (saved == null || saved.getLogEntryIndex() < entry.getIndex()) {
            failed = true;
        }
    }

    /// Whether any configuration could not be saved.
    public boolean hasFailed() {
        return failed;
    }
}
