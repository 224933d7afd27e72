package io.leme.launcher.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.client.LemeClient;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.ClusterKeys;
import java.io.IOException;
import java.nio.file.Files;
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
    /// Tells `leme backup` the flags of this process.
    public static void announce(UpSettings settings) throws IOException {
        var files = new MachineFiles(settings.data());
        // A start that leaves the workers alone must not make a backup forget their flags.
        Optional<SavedFlags> last = files.flags().filter(_ -> settings.pausesWorkers());
        files.write(MachineFiles.FLAGS_IN_FORCE, last.orElse(settings.machine().flags()));
    }

    /// Reads the manifest of a machine that has started.
    public static BackupManifest of(UpDataDirectory data) throws IOException {
        var inForce = new MachineFiles(data).read(MachineFiles.FLAGS_IN_FORCE, SavedFlags.class);
        if (inForce.isEmpty()) {
            throw new IOException(
                    data.root() + " is --in-memory, or has not been served by this release");
        }
        SavedFlags flags = inForce.get();
        if (Files.exists(data.backupMarker()) || flags.shared().containsKey("--follow")) {
            throw new IOException(
                    data.root()
                            + " is a copy without the cluster's keys; use 'leme snapshot save'");
        }
        return of(data, ClusterKeys.readExisting(data.keys()), flags);
    }

    static BackupManifest of(UpDataDirectory data, ClusterKeys keys, SavedFlags flags)
            throws IOException {
        String encryption =
                Files.exists(data.encryption()) ? Files.readString(data.encryption()) : "";
        return new BackupManifest(keys, flags.shared(), flags.readFiles(data), encryption);
    }

    public static BackupManifest parse(byte[] json) throws IOException {
        return RecordJson.read(new String(json, UTF_8), BackupManifest.class, "the manifest");
    }

    public byte[] json() throws IOException {
        return RecordJson.write(this).getBytes(UTF_8);
    }

    /// Whether the store has published keys that are newer than these.
    public boolean isOutdated(LemeClient store) throws IOException {
        return ClusterRecord.in(new ClusterStore(store)).value().hasNewerKeys(keys);
    }

    /// Writes the files of a machine that is alone in its cluster, and has no name or address yet.
    ///
    /// @param rehearsal whether to leave out the archive, which the original goes on writing
    public void install(UpDataDirectory data, boolean rehearsal) throws IOException {
        var machine = new MachineFiles(data);
        var copy = new BackupManifest(keys, new TreeMap<>(flags), new TreeMap<>(files), encryption);
        if (rehearsal) {
            copy.flags.keySet().removeIf(flag -> flag.startsWith("--archive-"));
            copy.files.remove("--archive-key-file");
        }
        SavedFlags remembered = machine.inherit(copy);
        // With a key, the machine keeps the cluster's record, and drops the lost machines from it.
        machine.save(MachineKey.create());
        // As after a join, the flags are inherited, and stay in force beside a `--config`.
        machine.save(new MachineFiles.Saved("leme", "", false, "restored", List.of(), remembered));
    }

    /// Ends the invitations and unfinished joins of a restored store: their tokens may have been
    /// used since the backup.
    public static void endInvitations(ClusterStore store) throws IOException {
        var _ =
                store.update(
                        ClusterRecord.KEY,
                        () -> ClusterRecord.in(store),
                        old -> old.withInvitations(Map::clear).without(each -> !each.hasStarted()));
    }

    /// Leaves out the secrets.
    @Override
    public String toString() {
        return "manifest with " + keys;
    }
}
