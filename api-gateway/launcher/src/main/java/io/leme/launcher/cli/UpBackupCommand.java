package io.leme.launcher.cli;

import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.common.cli.CommandLine;
import io.leme.common.file.DurableFiles;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.machine.BackupManifest;
import io.leme.launcher.machine.ClusterStore;
import io.leme.machinery.pki.PkiException;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.BackupFile;
import io.leme.store.cli.snapshot.SnapshotCommands;
import io.leme.store.offline.WorkDirectory;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.server.UpRestore;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// `leme backup`. It changes no file of the data directory, so root may run it.
public record UpBackupCommand(PrintStream out, PrintStream errors, Map<String, String> environment)
        implements CommandRunner.Command {
    private static final String LAST_BACKUP = "leme/cluster/backup";
    private static final int MAX_ATTEMPTS = 10;
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Override
    public void run(CommandLine line) throws IOException, InterruptedException {
        line.exclude("--data-dir", "--kubeconfig");
        Path keyFile = keyFile(line);
        Path file = Path.of(line.operands().getFirst());
        UpDataDirectory data = directory(line);
        try {
            List<String> urls = List.of(UpEndpoints.read(data).store().split(","));
            if (Files.notExists(keyFile) && line.isOn("--create-key")) {
                DurableFiles.writeSecret(keyFile, ArchiveKeys.generate(new SecureRandom()));
                DurableFiles.sync(keyFile.toAbsolutePath().resolveSibling(""));
                errors.println("Created " + keyFile + ". Keep a copy apart from the backups.");
            } else if (Files.notExists(keyFile)) {
                throw new IOException(keyFile + " does not exist; --create-key generates a key");
            }
            if (Files.isDirectory(file)
                    || (Files.exists(file) && Files.isSameFile(file, keyFile))) {
                throw new IOException(file + " is a directory or the key; name another file");
            }
            save(new BackupFile(ArchiveKeys.read(keyFile)), data, currentMember(data, urls), file);
        } catch (IOException | StorageException | UncheckedIOException failure) {
            throw new IOException(SnapshotCommands.describe(failure), failure);
        }
    }

    /// Returns `--key-file`, and throws if the command line has any problem.
    static Path keyFile(CommandLine line) {
        if (line.path("--key-file").isEmpty()) {
            line.problem("--key-file is required");
        }
        return line.check().path("--key-file").orElseThrow();
    }

    private UpDataDirectory directory(CommandLine line) {
        String kubeconfig =
                line.optional("--kubeconfig").orElse(environment.getOrDefault("KUBECONFIG", ""));
        return line.isGiven("--data-dir") || kubeconfig.isEmpty()
                ? UpDataDirectory.of(line)
                : new UpDataDirectory(
                        Path.of(kubeconfig).toAbsolutePath().normalize().resolveSibling(""));
    }

    /// A member of this machine, because only a running machine is known to have the current keys.
    private static String currentMember(UpDataDirectory data, List<String> urls)
            throws IOException {
        String problem = "";
        for (String url : urls) {
            try (LemeClient member = UpStore.connect(url, data, TIMEOUT)) {
                var _ = new ClusterStore(member).text(LAST_BACKUP, /* serializable= */ false);
                return url;
            } catch (StoreException unavailable) {
                problem = url + ": " + unavailable.getMessage();
            }
        }
        throw new IOException(
                "a backup needs a running machine with a quorum; see 'leme status' (%s)"
                        .formatted(problem));
    }

    private void save(BackupFile backup, UpDataDirectory data, String url, Path file)
            throws IOException, InterruptedException {
        Path draft = file.resolveSibling(file.getFileName() + ".part");
        var options =
                Set.of(
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS);
        try (LemeClient member = UpStore.connect(url, data, TIMEOUT);
                FileChannel channel = FileChannel.open(draft, options)) {
            if (channel.tryLock() == null) {
                throw new IOException("another backup is writing " + draft);
            }
            long millis;
            try (var work = new WorkDirectory(Path.of(System.getProperty("java.io.tmpdir")))) {
                millis = write(backup, data, url, member, channel);
                channel.force(true);
                backup.verify(
                        draft,
                        Channels.newInputStream(channel.position(0)),
                        work.path(),
                        RocksBackend::verifyFile);
                DurableFiles.move(draft, file);
            } catch (IOException | InterruptedException | RuntimeException failure) {
                Files.deleteIfExists(draft);
                throw failure;
            }
            out.println("Saved and verified " + file);
            record(member, millis);
        } catch (StoreException unavailable) {
            throw new IOException(url + ": " + unavailable.getMessage(), unavailable);
        }
    }

    /// A running machine can read all data of its cluster. So its keys fit a snapshot if they were
    /// the same before and after it, and the member had caught up in between.
    ///
    /// @return the time of the snapshot
    private static long write(
            BackupFile backup,
            UpDataDirectory data,
            String url,
            LemeClient member,
            FileChannel channel)
            throws IOException, InterruptedException {
        var download = new SnapshotDownload(UpRestore.asOperator(url, data.keys()));
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            try {
                BackupManifest manifest = BackupManifest.of(data);
                long millis = System.currentTimeMillis();
                if (!manifest.isOutdated(member)) {
                    backup.write(
                            Channels.newOutputStream(channel.truncate(0)),
                            manifest.json(),
                            download::to);
                    if (!manifest.isOutdated(member)
                            && Arrays.equals(manifest.json(), BackupManifest.of(data).json())) {
                        return millis;
                    }
                }
            } catch (PkiException partlyReplaced) {
                if (attempt == MAX_ATTEMPTS) {
                    throw partlyReplaced;
                }
            }
            Thread.sleep(PAUSE);
        }
        throw new IOException("the keys or settings keep changing; repeat this command later");
    }

    /// A failure to record the time must not fail the backup, because a full store refuses writes.
    private void record(LemeClient member, long millis) {
        try {
            new ClusterStore(member).put(LAST_BACKUP, "{\"epochMillis\":" + millis + "}");
        } catch (StoreException refused) {
            errors.println("'leme status' will not know of it: " + refused.getMessage());
        }
    }
}
