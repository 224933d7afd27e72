package org.apache.ratis.server.impl;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/// Takes over each write of the term and the vote, before Ratis answers with them.
///
/// Ratis renames a new file over the old one and does not sync the directory, so that a power cut
/// can bring the old vote back. When the write fails, it goes on with a term that is not saved.
///
/// Test: `SyncOrderTest`.
public final class MetadataListener implements RaftStorageMetadataFile {
    private final Consumer<RaftStorageMetadata> save;
    private volatile RaftStorageMetadata saved;

    private MetadataListener(RaftStorageMetadata saved, Consumer<RaftStorageMetadata> save) {
        this.saved = saved;
        this.save = save;
    }

    /// Called once, when the storage is open and the log is not yet.
    ///
    /// @param save makes a change durable, or throws [UncheckedIOException]
    @SuppressWarnings("unchecked")
    public static void install(RaftStorage storage, Consumer<RaftStorageMetadata> save)
            throws IOException {
        var reference =
                (AtomicReference<RaftStorageMetadataFile>)
                        RatisInternals.METADATA_FILE.get(RatisInternals.METADATA.get(storage));
        reference.set(new MetadataListener(storage.getMetadataFile().getMetadata(), save));
    }

    @Override
    public RaftStorageMetadata getMetadata() {
        return saved;
    }

    @Override
    public synchronized void persist(RaftStorageMetadata metadata) throws IOException {
        if (metadata.equals(saved)) {
            return;
        }
        try {
            save.accept(metadata);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        saved = metadata;
    }
}
