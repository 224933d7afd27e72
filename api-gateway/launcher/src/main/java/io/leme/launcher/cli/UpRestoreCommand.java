package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.common.file.DurableFiles;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.UpBackup;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.machine.BackupManifest;
import io.leme.launcher.machine.DirectoryLock;
import io.leme.launcher.machine.EndedAccess;
import io.leme.store.apply.StateRestore;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.BackupFile;
import io.leme.store.archive.restore.ArchiveReader;
import io.leme.store.archive.restore.RestoreLog;
import io.leme.store.archive.restore.TimelineEnds;
import io.leme.store.base.Ticker;
import io.leme.store.cli.snapshot.SnapshotCommands;
import io.leme.store.server.BackupImport;
import io.leme.store.server.UpRestore;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.UnknownFormatException;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// `leme restore`. While it writes, the directory has a marker, which keeps `leme up` away and lets
/// the next restore begin again.
public record UpRestoreCommand(PrintStream out) implements CommandRunner.Command {
    private static final String MARKER = "restoring";
    private static final String IGNORE = "--ignore-later-revocations";
    private static final List<String> WRITTEN = List.of("store", "store.partial", "pki", "cluster");

    /// @throws StartupException if a restore was interrupted
    static void requireFinished(UpDataDirectory data) {
        if (Files.exists(data.root().resolve(MARKER))) {
            throw new StartupException(
                    data.root() + " has not been restored completely; repeat 'leme restore'");
        }
    }

    @Override
    public void run(CommandLine line) throws IOException {
        line.need("--archive-url", "--at", "--timeline", IGNORE);
        if (line.operands().isEmpty() != line.isGiven("--archive-url")) {
            line.problem("name either a backup FILE or --archive-url URL");
        }
        Path keyFile = UpBackupCommand.keyFile(line);
        UpDataDirectory data = UpDataDirectory.of(line);
        try {
            var backup = new BackupFile(ArchiveKeys.read(keyFile));
            boolean existed = Files.exists(data.root());
            if (existed) {
                requireEmpty(data);
            }
            restoreOrUndo(line, backup, data, existed);
        } catch (IOException
                | StorageException
                | UncheckedIOException
                | UnknownFormatException failure) {
            throw new IOException(SnapshotCommands.describe(failure), failure);
        }
        out.printf(
                "Restored %s. Start it with:%n  leme up --data-dir %s%s%n",
                data.root(),
                data.root(),
                line.isOn("--rehearsal")
                        ? " --secure-port 0 --client-port 0 --peer-port 0"
                        : " --bind-address ADDRESS --name NAME");
    }

    private static void requireEmpty(UpDataDirectory data) throws IOException {
        List<Path> allowed = new ArrayList<>(List.of(data.root().resolve(MARKER)));
        if (Files.exists(allowed.getFirst())) {
            WRITTEN.forEach(name -> allowed.add(data.root().resolve(name)));
        }
        Optional<Path> other = data.entryBesides(allowed);
        if (other.isPresent()) {
            throw new IOException(
                    "%s is not empty: it has %s. Name a new --data-dir, or move this one aside"
                            .formatted(data.root(), other.get()));
        }
    }

    private void restoreOrUndo(
            CommandLine line, BackupFile backup, UpDataDirectory data, boolean existed)
            throws IOException {
        Path marker = data.root().resolve(MARKER);
        try (var _ = DirectoryLock.acquire(data.lock())) {
            // Another process may have had the lock since the first check.
            requireEmpty(data);
            try {
                clear(data);
                DurableFiles.createPrivate(marker);
                DurableFiles.sync(data.root());
                restore(line, backup, data);
                DurableFiles.syncTree(data.keys());
            } catch (IOException | RuntimeException failure) {
                clear(data);
                Files.delete(data.lock());
                if (!existed) {
                    Files.delete(data.root());
                }
                throw failure;
            }
            DurableFiles.deleteTree(marker);
            DurableFiles.sync(data.root());
        }
    }

    private static void clear(UpDataDirectory data) {
        WRITTEN.forEach(name -> DurableFiles.deleteTree(data.root().resolve(name)));
        DurableFiles.sync(data.root());
        DurableFiles.deleteTree(data.root().resolve(MARKER));
    }

    private void restore(CommandLine line, BackupFile backup, UpDataDirectory data)
            throws IOException {
        boolean rehearsal = line.isOn("--rehearsal");
        var restore = new UpRestore(data.root(), "0", rehearsal);
        var revisions = StateRestore.afterLoss(line.optionalCount("--bump-revision"));
        if (line.isGiven("--archive-url")) {
            try (ArchiveReader archive =
                    BackupImport.open(
                            line.text("--archive-url"),
                            line.path("--key-file"),
                            line.optional("--timeline"))) {
                var moment = BackupImport.moment(archive, UpBackup.time(line));
                UpRestore.KeyInstaller keys = values -> installAt(values, line, backup, data);
                var _ = restore.run(moment, revisions, keys);
            }
            return;
        }
        Path file = Path.of(line.operands().getFirst());
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory; name an archive with --archive-url");
        }
        Path snapshot = data.root().resolve(MARKER).resolve("snapshot");
        byte[] manifest;
        try (InputStream source = Files.newInputStream(file)) {
            manifest = backup.read(file, source, content -> Files.copy(content, snapshot));
        }
        var _ =
                restore.run(
                        BackupImport.content(snapshot),
                        revisions,
                        _ -> install(manifest, data, rehearsal));
    }

    /// Installs the keys and settings of a moment, without the access that has ended since.
    private void installAt(
            Function<String, Optional<byte[]>> values,
            CommandLine line,
            BackupFile backup,
            UpDataDirectory data)
            throws IOException {
        byte[] manifest = ArchivedManifest.in(values, backup);
        install(manifest, data, line.isOn("--rehearsal"));
        boolean hasSettings = values.apply(EndedAccess.SETTINGS_KEY).isPresent();
        var access = new EndedAccess(data, BackupManifest.parse(manifest), hasSettings);
        keep(access, laterStates(line, data), backup);
        // The CA may be another one now.
        UpCertificates.operator(UpCertificates.open(data.keys()));
    }

    /// The revocations and the manifest at the end of each timeline after the restored moment.
    private static List<Map<String, byte[]>> laterStates(CommandLine line, UpDataDirectory data)
            throws IOException {
        if (line.isOn(IGNORE) || !(line.isGiven("--at") || line.isGiven("--timeline"))) {
            return List.of();
        }
        var log =
                new RestoreLog(
                        ZoneId.systemDefault(),
                        text -> System.err.println("looking for later revocations: " + text),
                        Ticker.SYSTEM);
        Path work = data.root().resolve(MARKER).resolve("end");
        try {
            return new TimelineEnds(
                            line.text("--archive-url"),
                            line.path("--key-file"),
                            work,
                            RocksBackend::open,
                            log)
                    .after(
                            UpBackup.time(line),
                            line.optional("--timeline"),
                            List.of(EndedAccess.REVOCATIONS_KEY, ArchivedManifest.KEY));
        } catch (IOException
                | StorageException
                | UncheckedIOException
                | UnknownFormatException failure) {
            throw new IOException(
                    ("the end of the archive can't be read, so users who were revoked later would"
                                    + " get in again; %s accepts that. The cause: %s")
                            .formatted(IGNORE, SnapshotCommands.describe(failure)),
                    failure);
        }
    }

    private void keep(EndedAccess access, List<Map<String, byte[]>> states, BackupFile backup)
            throws IOException {
        for (Map<String, byte[]> state : states) {
            byte[] sealed = state.get(ArchivedManifest.KEY);
            if (sealed != null) {
                BackupManifest later = BackupManifest.parse(backup.open(sealed));
                if (states.size() > 1 && !access.isContinuedBy(later)) {
                    continue;
                }
                for (String flag : access.keepKeysAndRemovals(later)) {
                    out.printf("What was removed from %s later stays removed.%n", flag);
                }
            }
            byte[] revocations = state.get(EndedAccess.REVOCATIONS_KEY);
            if (revocations != null) {
                access.keepRevocations(revocations);
            }
        }
    }

    private static void install(byte[] manifest, UpDataDirectory data, boolean rehearsal)
            throws IOException {
        BackupManifest.parse(manifest).install(data, rehearsal);
        // With this certificate, the restore looks for members that still run.
        UpCertificates.operator(UpCertificates.open(data.keys()));
    }
}
