package io.leme.store.server;

import io.leme.store.apply.Ancestry;
import io.leme.store.archive.format.BackupFile;
import io.leme.store.consensus.Lineage;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.WorkDirectory;
import io.leme.store.offline.etcd.EtcdContent;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.files.TarReader;
import io.leme.store.storage.rocksdb.MetaFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/// The file that `leme backup` or `leme snapshot save` writes. It may be the only copy of a lost
/// cluster, so only a state that continues it takes its place.
///
/// @param file absolute, and no link
public record BackupTarget(Path file) {
    private static final int MAX_LINKS = 40;

    /// Reads a backup or a snapshot.
    @FunctionalInterface
    public interface Inspection {
        Ancestry run() throws IOException;
    }

    /// Follows links, also to a file that does not exist yet. A pipe or a device is refused,
    /// because what is written there can't be verified.
    public static BackupTarget of(Path named) throws IOException {
        Path file = named.toAbsolutePath();
        for (int i = 0; i < MAX_LINKS && Files.isSymbolicLink(file); i++) {
            file = file.resolveSibling(Files.readSymbolicLink(file));
        }
        if (Files.isSymbolicLink(file) || (Files.exists(named) && !Files.isRegularFile(named))) {
            throw new IOException(
                    named + " is not a regular file; name one, and copy it from there");
        }
        return new BackupTarget(file);
    }

    /// Where the next content is written and verified.
    public Path draft() {
        return file.resolveSibling(file.getFileName() + ".part");
    }

    /// An empty file, as from `mktemp`, holds nothing that could be lost.
    public boolean isTaken() throws IOException {
        return !Files.notExists(file) && Files.size(file) > 0;
    }

    /// Throws unless the draft may replace the file.
    public void requireOlder(Inspection ofFile, Inspection ofDraft) throws IOException {
        if (!isTaken()) {
            return;
        }
        Ancestry old;
        try {
            old = ofFile.run();
        } catch (IOException | StorageException unreadable) {
            throw refusal(String.valueOf(unreadable.getMessage()));
        }
        Ancestry next = ofDraft.run();
        if (!next.continues(old)) {
            throw refusal(
                    ("it is of another cluster, or has writes that this one lacks (its revision is"
                                    + " %d, and this cluster's %d). If this cluster has lost its"
                                    + " data, restore that file")
                            .formatted(old.revision(), next.revision()));
        }
    }

    public IOException refusal(String reason) {
        return new IOException(
                "%s is not replaced: %s. To go on anyway, move the file away or name another"
                        .formatted(file, reason));
    }

    /// Reads a snapshot, with room for one of its files beside it.
    public static Ancestry inspect(Path snapshot) throws IOException {
        var file = new SnapshotFile(snapshot);
        if (file.isDatabase()) {
            return ofDatabase(file);
        }
        file.verify();
        try (var work = new WorkDirectory(snapshot.resolveSibling("."));
                InputStream content = Files.newInputStream(snapshot)) {
            return ofContent(content, work.path());
        }
    }

    /// Reads a file of `leme backup`, and leaves `source` open. The data is unpacked in the
    /// temporary directory, because that of the file must see no plaintext.
    public static Ancestry inspect(BackupFile backup, Path file, InputStream source)
            throws IOException {
        var found = new AtomicReference<Ancestry>();
        try (var work = new WorkDirectory(Path.of(System.getProperty("java.io.tmpdir")))) {
            var _ =
                    backup.read(
                            file, source, content -> found.set(ofContent(content, work.path())));
        }
        return Objects.requireNonNull(found.get());
    }

    private static Ancestry ofContent(InputStream snapshot, Path work) throws IOException {
        var content = new BufferedInputStream(snapshot);
        content.mark(1);
        // A database begins with the number of its first page, and a tar with a name.
        boolean isDatabase = content.read() == 0;
        content.reset();
        if (isDatabase) {
            Files.copy(content, work.resolve("db"));
            return ofDatabase(new SnapshotFile(work.resolve("db")));
        }
        new TarReader(content).unpackOnly(work, MetaFiles::includes);
        return Ancestry.of(new MetaFiles(work));
    }

    private static Ancestry ofDatabase(SnapshotFile file) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long revision = EtcdContent.of(file, arena).forEachVersion(_ -> {}).revision();
            return new Ancestry(Lineage.NONE, Lineage.NONE, revision);
        }
    }
}
