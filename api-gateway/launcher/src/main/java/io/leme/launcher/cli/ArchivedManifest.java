package io.leme.launcher.cli;

import io.leme.client.LemeClient;
import io.leme.client.config.Endpoint;
import io.leme.client.kv.ByteSequence;
import io.leme.client.maintenance.MemberStatus;
import io.leme.common.lifecycle.Closer;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.BackupManifest;
import io.leme.launcher.machine.ClusterStore;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.BackupFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Keeps this machine's [BackupManifest] in the store, encrypted with the key of the archive, so
/// that each moment of the archive has its keys and settings. Only the leader's machine writes it,
/// because machines differ while they are restarted in turn.
final class ArchivedManifest {
    static final String KEY = "leme/cluster/manifest";

    private static final String KEY_FLAG = "--archive-key-file";
    private static final Duration ROUND = Duration.ofMillis(500);

    /// Until a new leader's machine notices its role, the manifest of the last one stays.
    private static final int LEADER_CHECK_ROUNDS = 4;

    private final UpDataDirectory data;
    private final BackupFile backup;
    private final LemeClient client;
    private final List<File> sources = new ArrayList<>();
    private boolean leads;
    private List<Object> writtenStamps = List.of();
    private byte[] written = {};
    private long writtenInTerm;

    private ArchivedManifest(UpDataDirectory data, BackupFile backup, LemeClient client) {
        this.data = data;
        this.backup = backup;
        this.client = client;
    }

    /// Makes keys and settings available to `leme backup`, and to an encrypted archive.
    static void publish(UpSettings settings, ClusterStore store, Closer closer) throws IOException {
        if (settings.inMemory()) {
            return;
        }
        BackupManifest.announce(settings);
        SavedFlags flags = settings.machine().flags();
        String keyFile = flags.files().get(KEY_FLAG);
        if (keyFile == null
                || !flags.shared().containsKey("--archive-url")
                || !settings.api().activity().writable()
                || Files.exists(settings.data().backupMarker())) {
            return;
        }
        Path root = settings.data().root();
        var backup = new BackupFile(ArchiveKeys.read(root.resolve(keyFile)));
        var task = new ArchivedManifest(settings.data(), backup, store.client());
        task.sources.add(settings.data().keys().toFile());
        task.sources.add(settings.data().cluster().toFile());
        flags.files().values().forEach(file -> task.sources.add(root.resolve(file).toFile()));
        var rounds = store.watch().whenDue(LEADER_CHECK_ROUNDS, task::stampsOfLeader, task::round);
        closer.add(ClusterStore.repeat("archived-manifest", ROUND, rounds));
    }

    /// @param values of the keys in a state of the archive
    static byte[] in(Function<String, Optional<byte[]>> values, BackupFile backup)
            throws IOException {
        Optional<byte[]> sealed = values.apply(KEY);
        if (sealed.isEmpty()) {
            throw new IOException(
                    "at that time the archive has no keys and settings, which 'leme up "
                            + KEY_FLAG
                            + "' adds; with a copy of pki/, use 'leme snapshot restore"
                            + " --up-data-dir'");
        }
        return backup.open(sealed.get());
    }

    /// The attributes of a file, or of all in a folder, which show a change without a read. They
    /// have the inode's time of change, because a copy may keep the time of modification.
    private static Stream<Object> stamps(File file) {
        File[] children = file.listFiles();
        try {
            return children == null
                    ? Stream.of(Files.readAttributes(file.toPath(), "unix:ctime,ino,size"))
                    : Stream.of(children).flatMap(ArchivedManifest::stamps);
        } catch (IOException _) {
            return Stream.empty();
        }
    }

    private List<Object> stampsOfLeader() {
        return leads ? sources.stream().flatMap(ArchivedManifest::stamps).toList() : List.of();
    }

    private boolean round() throws IOException {
        // With `--members`, all members have this one machine.
        List<Endpoint> members = client.maintenance().endpoints();
        MemberStatus status =
                members.size() == 1 ? client.maintenance().status(members.getFirst()) : null;
        leads = status == null || status.isLeader();
        long term = status == null ? 0 : status.raft().term();
        List<Object> stamps = stampsOfLeader();
        if (!leads || (term == writtenInTerm && stamps.equals(writtenStamps))) {
            return true;
        }
        byte[] manifest = BackupManifest.of(data).json();
        if (term != writtenInTerm || !Arrays.equals(manifest, written)) {
            var sealed = ByteSequence.wrap(backup.seal(manifest));
            var _ = client.kv().put(ByteSequence.utf8(KEY), sealed);
            written = manifest;
            writtenInTerm = term;
        }
        writtenStamps = stamps;
        return true;
    }
}
