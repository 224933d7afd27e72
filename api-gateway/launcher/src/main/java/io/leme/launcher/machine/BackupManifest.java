package io.leme.launcher.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyValue;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.AtomicFiles;
import io.leme.machinery.pki.ClusterKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What a backup holds besides the data: all that a new machine gets from its cluster. It is a
/// frozen format.
///
/// @param flags the shared ones
/// @param files contents by flag
/// @param encryption the generated configuration of encryption at rest; empty if there is none
public record BackupManifest(
        ClusterKeys keys,
        Map<String, List<String>> flags,
        Map<String, byte[]> files,
        String encryption) {
    private static final String FLAGS_IN_FORCE = "flags-in-force.json";

    /// Tells `leme backup` the flags of this process.
    public static void announce(UpSettings settings) throws IOException {
        UpDataDirectory data = settings.data();
        // A start that leaves the workers alone must not make a backup forget their flags.
        SavedFlags flags =
                new MachineFiles(data)
                        .flags()
                        .filter(_ -> settings.pausesWorkers())
                        .orElse(settings.machine().flags());
        AtomicFiles.createFolder(data.cluster());
        AtomicFiles.writeSecret(data.cluster().resolve(FLAGS_IN_FORCE), RecordJson.write(flags));
    }

    /// Reads the manifest of a machine that has started.
    public static BackupManifest of(UpDataDirectory data) throws IOException {
        Path file = data.cluster().resolve(FLAGS_IN_FORCE);
        if (Files.notExists(file)) {
            throw new IOException(
                    data.root() + " is --in-memory, or has not been served by this release");
        }
        SavedFlags flags = RecordJson.read(Files.readString(file), SavedFlags.class, file);
        if (Files.exists(data.backupMarker()) || flags.shared().containsKey("--follow")) {
            throw new IOException(
                    data.root()
                            + " is a copy without the cluster's keys; use 'leme snapshot save'");
        }
        return new BackupManifest(
                ClusterKeys.readExisting(data.keys()),
                flags.shared(),
                flags.readFiles(data),
                Files.exists(data.encryption()) ? Files.readString(data.encryption()) : "");
    }

    public static BackupManifest parse(byte[] json) throws IOException {
        return RecordJson.read(new String(json, UTF_8), BackupManifest.class, "the manifest");
    }

    public byte[] json() throws IOException {
        return RecordJson.write(this).getBytes(UTF_8);
    }

    /// Whether the store has published keys that are newer than these.
    public boolean isOutdated(LemeClient store) throws IOException {
        return LocalMachine.stored(store)
                .find(each -> each.offer().generation() > keys.generation())
                .isPresent();
    }

    /// Writes the files of a machine that is alone in its cluster, and has no name or address yet.
    ///
    /// @param rehearsal whether to leave out the archive, which the original goes on writing
    public void install(UpDataDirectory data, boolean rehearsal) throws IOException {
        var machine = new MachineFiles(data);
        machine.install(keys);
        if (!encryption.isEmpty()) {
            AtomicFiles.writeSecret(data.encryption(), encryption);
        }
        Map<String, List<String>> shared = new TreeMap<>(flags);
        Map<String, byte[]> contents = new TreeMap<>(files);
        if (rehearsal) {
            shared.keySet().removeIf(flag -> flag.startsWith("--archive-"));
            contents.remove("--archive-key-file");
        }
        Map<String, String> paths = new TreeMap<>();
        contents.forEach((flag, content) -> paths.put(flag, machine.saveInherited(flag, content)));
        // With a key, the machine keeps the cluster's record, and drops the lost machines from it.
        machine.save(MachineKey.create());
        var remembered = new SavedFlags(Map.of(), shared, paths);
        // As after a join, the flags are inherited, and stay in force beside a `--config`.
        machine.save(new MachineFiles.Saved("leme", "", false, "restored", List.of(), remembered));
    }

    /// Ends the invitations and unfinished joins of a restored store: their tokens may have been
    /// used since the backup.
    public static void endInvitations(LemeClient store) throws IOException {
        Optional<KeyValue> stored = store.kv().get(LocalMachine.RECORD).first();
        if (stored.isPresent()) {
            ClusterRecord next =
                    LocalMachine.parse(stored)
                            .withInvitations(Map::clear)
                            .without(each -> !each.hasStarted());
            var _ = store.kv().put(LocalMachine.RECORD, ByteSequence.utf8(RecordJson.write(next)));
        }
    }

    /// Leaves out the secrets.
    @Override
    public String toString() {
        return "manifest with " + keys;
    }
}
