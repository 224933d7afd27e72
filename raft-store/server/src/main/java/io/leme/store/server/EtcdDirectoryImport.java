package io.leme.store.server;

import io.leme.store.apply.StateRestore;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.MemberDirectory.Owner;
import io.leme.store.config.StoreSettings;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.etcd.EtcdSnapshot;
import io.leme.store.offline.etcd.RestoredEtcdLog;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a member from starting empty on a data directory of etcd.
///
/// A directory that `etcdutl snapshot restore` has made, and that no etcd has used since, is
/// imported with the ids and members that the restore was given. Any other is refused: the log of
/// an etcd may hold writes that its database lacks, and the databases of its members may differ.
/// The files of etcd are only read.
final class EtcdDirectoryImport {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdDirectoryImport.class);

    private final StoreSettings settings;
    private final Path root;
    private final Path etcdFiles;
    private final Path database;
    private final Path log;

    private EtcdDirectoryImport(StoreSettings settings) {
        this.settings = settings;
        this.root = settings.member().dataDirectory().toAbsolutePath().normalize();
        this.etcdFiles = root.resolve("member");
        this.database = etcdFiles.resolve("snap").resolve("db");
        this.log = settings.member().walDirectory().orElse(etcdFiles.resolve("wal"));
    }

    /// Has to run before the identity of the member is read from its directory.
    ///
    /// @throws InvalidSettingsException when the directory is etcd's and cannot be imported
    public static void run(StoreSettings settings) {
        try {
            new EtcdDirectoryImport(settings).run();
        } catch (IOException | StorageException | UncheckedIOException failure) {
            throw new InvalidSettingsException(
                    "--data-dir: cannot import the data of etcd in %s: %s"
                            .formatted(settings.member().dataDirectory(), failure));
        }
    }

    // The lock is only held.
    @SuppressWarnings("try")
    private void run() throws IOException {
        if (!hasEtcdFiles()) {
            return;
        }
        if (MemberDirectory.owner(root).isPresent()) {
            LOG.warn("{} holds files of etcd, which this member does not use", etcdFiles);
            return;
        }
        Optional<Owner> restored = RestoredEtcdLog.read(log);
        if (restored.isEmpty() || !Files.exists(database)) {
            throw new InvalidSettingsException(refusal());
        }
        try (Closeable lock = MemberDirectory.lockOnly(root)) {
            if (MemberDirectory.owner(root).isEmpty()) {
                importAs(restored.get());
            }
        }
    }

    /// Files that this user may not see count, because they would be passed over otherwise.
    private boolean hasEtcdFiles() throws IOException {
        return Files.isDirectory(etcdFiles)
                && (!Files.notExists(database)
                        || RestoredEtcdLog.existsIn(etcdFiles.resolve("wal")));
    }

    private void importAs(Owner owner) throws IOException {
        LOG.info("importing {}, which was restored from a snapshot", database);
        StoreSettings member =
                settings.asFounder(owner.memberId(), owner.clusterId(), owner.founders());
        var source = new EtcdSnapshot(new SnapshotFile(database), false, RocksBackend::open);
        StateHash imported =
                BackupImport.builder(member).buildInPlace(source, StateRestore.DEFAULT);
        LOG.info("imported revision {}; {} may be deleted", imported.revision(), etcdFiles);
    }

    private String refusal() {
        String moved = quoted(root + ".etcd");
        String flags = importFlags();
        return """
        --data-dir: %1$s is a data directory of etcd, whose log may hold writes that its database \
        lacks. Start etcd on it again, and save one snapshot for all members:
          etcdctl snapshot save etcd.db
        Then stop etcd, and run for each member:
          mkdir %2$s && mv %3$s %2$s
          leme import etcd-snapshot etcd.db %4$s
        If etcd cannot be started, import the database of one member instead, without these writes:
          leme import etcd-snapshot %5$s --skip-hash-check %4$s\
        """
                .formatted(
                        root,
                        moved,
                        quoted(etcdFiles.toString()),
                        flags,
                        quoted(root + ".etcd/member/snap/db"));
    }

    private String importFlags() {
        String cluster =
                settings.cluster().members().stream()
                        .flatMap(member ->
                                member.peerUrls().stream().map(url -> member.name() + "=" + url))
                        .collect(Collectors.joining(","));
        String peerUrls =
                settings.member().urls().peer().stream()
                        .map(URI::toString)
                        .collect(Collectors.joining(","));
        return Stream.of(
                        "--name=" + settings.member().name(),
                        "--data-dir=" + root,
                        "--initial-cluster=" + cluster,
                        "--initial-cluster-token=" + settings.cluster().token(),
                        "--initial-advertise-peer-urls=" + peerUrls)
                .map(EtcdDirectoryImport::quoted)
                .collect(Collectors.joining(" "));
    }

    /// A word as a shell reads it.
    private static String quoted(String word) {
        return word.matches("[\\w./:=,@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
