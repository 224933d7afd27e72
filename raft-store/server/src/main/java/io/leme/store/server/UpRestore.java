package io.leme.store.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.file.DurableFiles;
import io.leme.store.apply.StateRestore;
import io.leme.store.base.Bytes;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.config.StoreSettings;
import io.leme.store.config.StoreSettings.Request;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.storage.Backend;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/// Restores the store in a data directory of `leme up`, unless a member of the backup's cluster is
/// running: clients could not tell the two clusters apart.
///
/// @param maxFormat the value of `--max-storage-format`
/// @param rehearsal whether running members are expected
public record UpRestore(Path root, String maxFormat, boolean rehearsal) {
    /// Puts the keys into the directory.
    @FunctionalInterface
    public interface KeyInstaller {
        /// @param values of the keys in the restored state
        void install(Function<String, Optional<byte[]>> values) throws IOException;
    }

    /// As `leme up` starts its store with its default address, and with ids that no other has.
    public static List<String> memberFlags(Path root) {
        return List.of(
                "--name=leme",
                "--data-dir=" + root.resolve("store"),
                "--initial-cluster=leme=https://localhost:2380",
                "--initial-cluster-token=" + UUID.randomUUID(),
                "--initial-advertise-peer-urls=https://localhost:2380");
    }

    /// The directory has to exist.
    public StateHash run(
            DataDirectoryBuilder.Source source, StateRestore revisions, KeyInstaller keys)
            throws IOException {
        List<String> flags = new ArrayList<>(memberFlags(root));
        flags.add("--max-storage-format=" + maxFormat);
        StoreSettings settings = ((Request.Start) StoreSettings.parse(flags, Map.of())).settings();
        StateHash hash =
                BackupImport.builder(settings)
                        .build(
                                directory -> {
                                    source.upToFormat(settings.member().maintenance().maxFormat())
                                            .fill(directory);
                                    RestoreRecord record =
                                            inspect(
                                                    directory,
                                                    settings.cluster().clusterId(),
                                                    keys);
                                    if (!rehearsal) {
                                        requireStopped(record.formerUrls());
                                    }
                                    record.saveIn(root);
                                },
                                revisions);
        giveToOwner();
        return hash;
    }

    private RestoreRecord inspect(Path directory, long clusterId, KeyInstaller keys)
            throws IOException {
        try (Backend state = RocksBackend.open(directory)) {
            StateFormat.check(state);
            var reader = new KeyReader(state);
            Function<String, Optional<byte[]>> values =
                    key ->
                            Optional.ofNullable(reader.latest(Bytes.utf8(key)))
                                    .map(version -> version.value().toArray());
            keys.install(values);
            Optional<String> earlier =
                    values.apply(RestoreRecord.KEY).map(text -> new String(text, UTF_8));
            RestoreRecord before =
                    earlier.isEmpty()
                            ? RestoreRecord.NONE
                            : RestoreRecord.parse(earlier.get(), RestoreRecord.KEY);
            return before.next(clusterId, rehearsal, root, StateRestore.clientUrls(state));
        }
    }

    /// Ignores servers with another CA. If the directory has no valid certificate, the check is
    /// left to the next start.
    private void requireStopped(List<String> urls) throws IOException {
        Path pki = root.resolve("pki");
        if (Files.notExists(pki.resolve("operator.key"))) {
            return;
        }
        Optional<String> running =
                urls.parallelStream()
                        .filter(url -> new SnapshotDownload(asOperator(url, pki)).isAnswered())
                        .findFirst();
        if (running.isPresent()) {
            throw new IOException(
                    "the member at "
                            + running.get()
                            + " is running, and a restore would make a second cluster "
                            + "with its keys. To go back to this backup, stop all "
                            + "machines first. To repair the cluster instead, see 'leme "
                            + "status' there. To try the backup, add --rehearsal");
        }
    }

    /// The credentials of `leme up` that may save a snapshot.
    public static SnapshotDownload.Member asOperator(String url, Path pki) {
        return new SnapshotDownload.Member(
                URI.create(url),
                Optional.of(pki.resolve("ca.crt")),
                KeyFiles.of(
                        Optional.of(pki.resolve("operator.crt")),
                        Optional.of(pki.resolve("operator.key"))),
                Optional.empty());
    }

    /// If root has restored into the directory of a service, the service has to own the files.
    private void giveToOwner() throws IOException {
        var wanted = Files.readAttributes(root, PosixFileAttributes.class);
        if (Files.getOwner(root.resolve("cluster/restore")).equals(wanted.owner())
                || !Files.getAttribute(root.resolve("cluster/restore"), "unix:uid").equals(0)) {
            return;
        }
        for (String part : List.of("store", "cluster", "pki", "lock")) {
            if (Files.exists(root.resolve(part))) {
                for (Path file : DurableFiles.tree(root.resolve(part))) {
                    var view =
                            Files.getFileAttributeView(
                                    file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                    view.setOwner(wanted.owner());
                    view.setGroup(wanted.group());
                }
            }
        }
    }
}
