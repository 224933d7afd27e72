package org.apache.ratis.server.storage;

import io.leme.store.ratis.log.MetadataFile;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A storage that writes one configuration at a time, and remembers a write that has failed.
///
/// Threads: any.
@NullMarked
public final class SynchronizedStorage extends RaftStorageImpl {
    private volatile @Nullable IOException failure;

    /// Opens nothing, because the caller gives it the files of `opened`.
    public SynchronizedStorage(RaftStorage opened) {
        super(
                opened.getStorageDir().getRoot(),
                SizeInBytes.valueOf(0),
                StartupOption.RECOVER,
                opened.getLogCorruptionPolicy());
    }

    @Override
    public synchronized void writeRaftConfiguration(LogEntryProto entry) {
        try {
            MetadataFile.CONFIGURATION.write(
                    getStorageDir().getCurrentDir().toPath(), entry.toByteArray());
        } catch (IOException e) {
            failure = e;
        }
    }

    /// @throws IOException if any configuration could not be saved
    public void requireSaved() throws IOException {
        if (failure != null) {
            throw new IOException("cannot write the configuration: " + failure, failure);
        }
    }
}
