package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/// Reports each write of the term and the vote, before Ratis answers with them.
///
/// Ratis 3.3.0 renames a new file over the old one and does not sync the directory, so that a power
/// cut can bring the old vote back. When the write fails, it goes on with a term that is not saved.
///
/// Test: `SyncOrderTest`.
public final class MetadataListener implements RaftStorageMetadataFile {
    private final RaftStorageMetadataFile file;
    private final Runnable written;
    private final Consumer<IOException> failed;

    private MetadataListener(
            RaftStorageMetadataFile file, Runnable written, Consumer<IOException> failed) {
        this.file = file;
        this.written = written;
        this.failed = failed;
    }

    /// Called once, when the storage is open and the log is not yet.
    @SuppressWarnings("unchecked")
    public static void install(
            RaftStorage storage, Runnable written, Consumer<IOException> failed) {
        var reference =
                (AtomicReference<RaftStorageMetadataFile>)
                        RatisInternals.METADATA_FILE.get(RatisInternals.METADATA.get(storage));
        reference.set(new MetadataListener(storage.getMetadataFile(), written, failed));
    }

    @Override
    public RaftStorageMetadata getMetadata() throws IOException {
        return file.getMetadata();
    }

    @Override
    public void persist(RaftStorageMetadata metadata) throws IOException {
        try {
            file.persist(metadata);
        } catch (IOException e) {
            failed.accept(e);
            throw e;
        }
        written.run();
    }
}
