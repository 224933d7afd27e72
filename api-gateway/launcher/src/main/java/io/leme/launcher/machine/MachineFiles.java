package io.leme.launcher.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.digest.Digests;
import io.leme.common.file.DurableFiles;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.pki.ClusterKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The files in `cluster/` of a data directory. Each is durable when it has been written.
public record MachineFiles(UpDataDirectory data) {
    static final String FLAGS_IN_FORCE = "flags-in-force.json";
    private static final String MACHINE = "machine.json";
    private static final String FLAGS = "flags.json";
    private static final String KEY = "machine.key";
    private static final String CLIENT_URLS = "client-urls";
    private static final String SETTINGS = "settings.json";
    private static final String SETTINGS_FILES = "settings";
    private static final String ENCRYPTION = "encryption.json";

    private static final String JOINING = "joining";
    private static final String INCOMING_KEYS = "incoming-keys.json";

    /// What a machine needs for a start without flags. It exists once there has been a second one.
    ///
    /// @param behindNat whether no interface had the address of that URL
    /// @param token digest of the token with which it has joined; empty for the first machine
    /// @param peers the peer URLs of the other members
    public record Saved(
            String name,
            String peerUrl,
            boolean behindNat,
            String token,
            List<String> peers,
            SavedFlags flags) {}

    public Optional<Saved> saved() throws IOException {
        return read(MACHINE, Saved.class);
    }

    /// Returns the saved machine only if its cluster has other machines.
    Optional<Saved> savedWithPeers() throws IOException {
        return saved().filter(each -> !each.peers().isEmpty());
    }

    void save(Saved saved) throws IOException {
        write(MACHINE, saved);
    }

    boolean hasJoined() throws IOException {
        return saved().filter(each -> !each.token().isEmpty()).isPresent();
    }

    /// The settings of the cluster, with this machine's copies of their files.
    record Installed(String id, SavedFlags flags) {}

    Optional<Installed> settings() throws IOException {
        return read(SETTINGS, Installed.class);
    }

    void save(Installed settings) throws IOException {
        write(SETTINGS, settings);
    }

    /// Stores the files of settings under their digests, so that none changes while it is in force.
    SavedFlags stage(SharedSettings.Content settings) {
        Path folder = data.cluster().resolve(SETTINGS_FILES);
        DurableFiles.createPrivate(folder);
        Map<String, String> paths = new TreeMap<>();
        settings.files()
                .forEach((flag, content) -> {
                    Path file =
                            folder.resolve(
                                    flag.replaceAll("^-+|[^a-z0-9-]", "")
                                            + "-"
                                            + Digests.sha256Hex(content).substring(0, 16));
                    if (Files.notExists(file)) {
                        DurableFiles.writeSecret(file, content);
                        DurableFiles.sync(folder);
                    }
                    paths.put(flag, data.root().relativize(file).toString());
                });
        return new SavedFlags(Map.of(), settings.flags(), paths);
    }

    /// Deletes the files of settings that are neither in force nor installed, because they may be
    /// secret.
    void dropStaged(SavedFlags inForce) throws IOException {
        Path folder = data.cluster().resolve(SETTINGS_FILES);
        if (Files.notExists(folder)) {
            return;
        }
        List<String> used = new ArrayList<>(inForce.files().values());
        settings().ifPresent(installed -> used.addAll(installed.flags().files().values()));
        for (Path file : DurableFiles.children(folder)) {
            if (!used.contains(data.root().relativize(file).toString())) {
                Files.delete(file);
            }
        }
    }

    Optional<SharedEncryption.Installed> encryption() throws IOException {
        return read(ENCRYPTION, SharedEncryption.Installed.class);
    }

    void save(SharedEncryption.Installed encryption) throws IOException {
        write(ENCRYPTION, encryption);
    }

    /// Those of the last start, if this machine has had peers or real nodes.
    public Optional<SavedFlags> flags() throws IOException {
        Optional<SavedFlags> ofMember = saved().map(Saved::flags);
        return ofMember.isEmpty() && data.hasWorkers() ? read(FLAGS, SavedFlags.class) : ofMember;
    }

    public void saveFlags(SavedFlags flags) throws IOException {
        write(FLAGS, flags);
    }

    /// Lets `leme status` find the other members while this one is down.
    void saveClientUrls(List<String> urls) {
        write(CLIENT_URLS, String.join("\n", urls) + "\n");
    }

    /// Whether this machine's member has ever been ready.
    boolean hasServed() {
        return Files.exists(data.cluster().resolve(CLIENT_URLS));
    }

    Optional<MachineKey> key() throws IOException {
        return read(KEY, MachineKey.class);
    }

    MachineKey ensureKey() throws IOException {
        if (key().isEmpty()) {
            save(MachineKey.create());
        }
        return key().orElseThrow();
    }

    void save(MachineKey key) throws IOException {
        write(KEY, key);
    }

    /// All flags that earlier starts and the cluster's settings have left here.
    public List<SavedFlags> recordedFlags() throws IOException {
        return Stream.of(
                        read(FLAGS_IN_FORCE, SavedFlags.class),
                        flags(),
                        settings().map(Installed::flags))
                .flatMap(Optional::stream)
                .toList();
    }

    /// Whether this machine has last served with keys that encrypt a resource.
    public boolean hasEncrypted(GroupResource resource) throws IOException {
        return read(PlaintextRemoval.FILE, PlaintextRemoval.Done.class)
                .filter(done -> done.keys().encrypts(resource))
                .isPresent();
    }

    /// Whether a join has begun, and the cluster may know of it.
    public boolean isJoining() {
        return Files.exists(data.cluster().resolve(JOINING));
    }

    void beginJoin() {
        write(JOINING, "");
    }

    void endJoin() throws IOException {
        delete(JOINING);
    }

    /// Takes back a join that the cluster has refused.
    void cancelJoin() throws IOException {
        delete(KEY);
        delete(JOINING);
        Files.delete(data.cluster());
    }

    /// Stores the keys and files of a cluster or its backup, and returns the flags that name them.
    SavedFlags inherit(BackupManifest cluster) throws IOException {
        install(cluster.keys());
        if (!cluster.encryption().isEmpty()) {
            DurableFiles.writeSecret(data.encryption(), cluster.encryption());
            DurableFiles.sync(data.keys());
        }
        Map<String, String> paths = new TreeMap<>();
        cluster.files()
                .forEach((flag, content) -> {
                    String name = "inherited" + flag.substring(1).replaceAll("[^a-z0-9]", "-");
                    DurableFiles.writeSecret(data.cluster().resolve(name), content);
                    paths.put(
                            flag, data.root().relativize(data.cluster().resolve(name)).toString());
                });
        return new SavedFlags(Map.of(), cluster.flags(), paths);
    }

    /// Replaces the shared keys, all or none.
    void install(ClusterKeys keys) throws IOException {
        write(INCOMING_KEYS, keys);
        finishInstallation();
    }

    /// Has to be called before a start reads any key.
    public void finishInstallation() throws IOException {
        Optional<ClusterKeys> incoming = read(INCOMING_KEYS, ClusterKeys.class);
        if (incoming.isPresent()) {
            incoming.get().writeTo(data.keys());
            delete(INCOMING_KEYS);
        }
    }

    <T extends Record> Optional<T> read(String name, Class<T> type) throws IOException {
        Path file = data.cluster().resolve(name);
        return Files.exists(file)
                ? Optional.of(
                        RecordJson.read(new String(Files.readAllBytes(file), UTF_8), type, file))
                : Optional.empty();
    }

    void write(String name, Record value) throws IOException {
        write(name, RecordJson.write(value));
    }

    private void write(String name, String text) {
        DurableFiles.createPrivate(data.cluster());
        DurableFiles.writeSecret(data.cluster().resolve(name), text);
        DurableFiles.sync(data.cluster());
        DurableFiles.sync(data.root());
    }

    private void delete(String name) throws IOException {
        Files.deleteIfExists(data.cluster().resolve(name));
        DurableFiles.sync(data.cluster());
    }
}
