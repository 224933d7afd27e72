package io.leme.launcher.cli;

import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.common.cli.CommandLine;
import io.leme.common.file.DurableFiles;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.machine.BackupManifest;
import io.leme.launcher.machine.ClusterStore;
import io.leme.machinery.pki.PkiException;
import io.leme.store.apply.Ancestry;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.BackupFile;
import io.leme.store.cli.snapshot.SnapshotCommands;
import io.leme.store.config.MemberDirectory;
import io.leme.store.offline.WorkDirectory;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.server.BackupTarget;
import io.leme.store.server.RestoreRecord;
import io.leme.store.server.UpRestore;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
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
            var target = BackupTarget.of(file);
            requireKey(keyFile, line.isOn("--create-key"), target);
            save(keyFile, data, currentMember(data, urls), target);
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

    private static void requireKey(Path keyFile, boolean creates, BackupTarget target)
            throws IOException {
        if (target.file().normalize().equals(keyFile.toAbsolutePath().normalize())) {
            throw new IOException(keyFile + " is the key; name another file for the backup");
        }
        if (isMissing(keyFile) && target.isTaken()) {
            throw target.refusal(
                    keyFile
                            + " does not exist, and a new key would not open it. Put your"
                            + " copy of the key there");
        }
        if (isMissing(keyFile) && !creates) {
            throw new IOException(keyFile + " does not exist; --create-key generates a key");
        }
    }

    /// A link to a disk that is not mounted names a key that exists.
    private static boolean isMissing(Path keyFile) {
        return Files.notExists(keyFile, LinkOption.NOFOLLOW_LINKS);
    }

    /// A new key is published only with its first backup, so that a failure leaves none.
    private void save(Path keyFile, UpDataDirectory data, String url, BackupTarget target)
            throws IOException, InterruptedException {
        Path draft = target.draft();
        var options =
                Set.of(
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS);
        var ownerOnly =
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try (LemeClient member = UpStore.connect(url, data, TIMEOUT);
                FileChannel channel = FileChannel.open(draft, options, ownerOnly)) {
            if (channel.tryLock() == null) {
                throw new IOException("another backup is writing " + draft);
            }
            long millis;
            try (var work = new WorkDirectory(Path.of(System.getProperty("java.io.tmpdir")))) {
                Path key = isMissing(keyFile) ? work.path().resolve("key") : keyFile;
                if (!key.equals(keyFile)) {
                    DurableFiles.writeSecret(key, ArchiveKeys.generate(new SecureRandom()));
                }
                var backup = new BackupFile(ArchiveKeys.read(key));
                millis = write(backup, data, url, member, channel);
                channel.force(true);
                backup.verify(
                        draft,
                        Channels.newInputStream(channel.position(0)),
                        work.path(),
                        RocksBackend::verifyFile);
                requireOlder(target, backup, channel, isRehearsal(data));
                if (!key.equals(keyFile)) {
                    DurableFiles.sync(Files.copy(key, keyFile));
                    DurableFiles.sync(keyFile.toAbsolutePath().resolveSibling(""));
                    errors.println("Created " + keyFile + ". Keep a copy apart from the backups.");
                }
                DurableFiles.move(draft, target.file());
            } catch (IOException | InterruptedException | RuntimeException failure) {
                Files.deleteIfExists(draft);
                throw failure;
            }
            out.println("Saved and verified " + target.file());
            record(member, millis);
        } catch (StoreException unavailable) {
            throw new IOException(url + ": " + unavailable.getMessage(), unavailable);
        }
    }

    /// Reads the draft through its channel, because closing another one would end the lock.
    ///
    /// @param rehearsal whether the backup that was restored here belongs to a cluster that goes on
    private static void requireOlder(
            BackupTarget target, BackupFile backup, FileChannel draft, boolean rehearsal)
            throws IOException {
        target.requireOlder(
                () -> {
                    try (InputStream old = Files.newInputStream(target.file())) {
                        return BackupTarget.inspect(backup, target.file(), old);
                    }
                },
                () -> {
                    InputStream content = Channels.newInputStream(draft.position(0));
                    Ancestry own = BackupTarget.inspect(backup, target.draft(), content);
                    return rehearsal ? own.withoutParent() : own;
                });
    }

    private static boolean isRehearsal(UpDataDirectory data) throws IOException {
        var owner = MemberDirectory.owner(data.store());
        return owner.isPresent()
                && RestoreRecord.in(data.root(), owner.get().clusterId()).rehearsal();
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
