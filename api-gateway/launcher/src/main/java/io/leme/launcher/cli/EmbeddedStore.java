package io.leme.launcher.cli;

import io.leme.common.file.DurableFiles;
import io.leme.common.file.OwnerOnly;
import io.leme.common.lifecycle.Closer;
import io.leme.common.process.LogQueue;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.MachineSettings;
import io.leme.launcher.flag.UpBackup;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.Move;
import io.leme.store.StoreServer;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.FatalErrorHandler;
import io.leme.store.server.BackupImport;
import io.leme.store.storage.files.LogDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The member that runs in the process of `leme up`.
public final class EmbeddedStore {
    static final String REMOVED =
            "this member has been removed from its cluster; to join again, it needs a new"
                    + " invitation and another --data-dir. Keep this one until 'leme status' shows"
                    + " that the cluster is healthy";

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedStore.class);
    private static final int BROKEN = 3;

    /// The only variable of `leme store` that applies, because other users can see a command line.
    private static final String PASSWORD = "ETCD_FOLLOW_PASSWORD";

    private EmbeddedStore() {}

    /// Starts the store and waits until it accepts writes, without a time limit, because loading
    /// existing data may take long.
    ///
    /// @param peers the peer URLs of the other members
    /// @param closer receives the store, also if it does not become ready
    public static StoreServer start(UpSettings settings, List<String> peers, Closer closer)
            throws IOException, InterruptedException {
        try {
            return open(settings, flags(settings, peers), EmbeddedStore::halt, closer);
        } catch (InvalidSettingsException e) {
            throw new StartupException(String.join("; ", e.problems()), e);
        }
    }

    /// @throws StartupException if the store would refuse its flags
    static void check(UpSettings settings) {
        try {
            var _ = StoreSettings.parse(flags(settings, List.of()), Map.of());
        } catch (InvalidSettingsException e) {
            throw new StartupException(String.join("; ", e.problems()), e);
        }
    }

    /// Whether a member has ever claimed this directory.
    static boolean existsIn(Path directory) {
        try {
            return MemberDirectory.owner(directory).isPresent();
        } catch (InvalidSettingsException damaged) {
            throw new StartupException(String.join("; ", damaged.problems()), damaged);
        }
    }

    /// Whether a member has left a file of its state or its log in this directory.
    static boolean hasData(Path directory) throws IOException {
        for (Path part : List.of(directory.resolve("state"), LogDirectory.in(directory))) {
            // The store itself reports a link to a disk that is not mounted.
            if (Files.isSymbolicLink(part)
                    || (Files.exists(part)
                            && DurableFiles.tree(part).stream().anyMatch(Files::isRegularFile))) {
                return true;
            }
        }
        return false;
    }

    /// A second store in this process. Its failure interrupts the calling thread, and does not end
    /// the process.
    static StoreServer startTemporary(UpSettings settings, Closer closer)
            throws IOException, InterruptedException {
        List<String> flags = flags(settings, List.of());
        // Ratis tells the members of one process apart by their ids, which come from the token.
        flags.add("--initial-cluster-token=" + UUID.randomUUID());
        Thread owner = Thread.currentThread();
        return open(settings, flags, (_, _) -> owner.interrupt(), closer);
    }

    private static StoreServer open(
            UpSettings settings, List<String> flags, FatalErrorHandler halt, Closer closer)
            throws IOException, InterruptedException {
        if (settings.follows()) {
            Duration retention =
                    settings.gateway().storage().history().time().orElse(Duration.ZERO);
            flags.add("--follow-view");
            flags.add("--auto-compaction-retention=" + retention.toMillis() + "ms");
        }
        var request =
                StoreSettings.parse(
                        flags, Map.of(PASSWORD, System.getenv().getOrDefault(PASSWORD, "")));
        if (!(request instanceof StoreSettings.Request.Start(StoreSettings storeSettings))) {
            throw new IllegalStateException("flags that ask for no start");
        }

        if (settings.from().isPresent()) {
            importBackup(settings.from().get(), settings.data(), storeSettings);
        }
        // The member takes its directory for a given one, whose mode stays.
        OwnerOnly.restrict(settings.data().store());
        StoreServer store = closer.add(StoreServer.start(storeSettings, halt));
        var moved = new Move(settings.data()).finish(store::move);
        try {
            CompletableFuture.anyOf(moved.thenCompose(_ -> store.ready()), store.removed()).get();
        } catch (ExecutionException e) {
            throw new StartupException("the store did not become ready: " + e.getMessage(), e);
        }
        if (store.removed().isDone()) {
            throw new StartupException(REMOVED);
        }
        return store;
    }

    /// The marker comes first, so that no later start takes the copy for a cluster of its own.
    private static void importBackup(UpBackup backup, UpDataDirectory data, StoreSettings store)
            throws IOException {
        if (Files.exists(data.store())) {
            throw new StartupException(
                    ("--from: %s has a store already; name a new directory, or leave out"
                                    + " --from to open that store")
                            .formatted(data.root()));
        }
        Files.writeString(data.backupMarker(), backup.location() + "\n");
        try {
            switch (backup) {
                case UpBackup.OfSnapshot snapshot -> BackupImport.run(store, snapshot.file());
                case UpBackup.OfArchive archive ->
                        BackupImport.runOnArchive(
                                store,
                                archive.url(),
                                archive.time(),
                                archive.keyFile(),
                                archive.timeline());
            }
        } catch (IOException e) {
            throw new StartupException("--from: " + e.getMessage(), e);
        }
    }

    private static List<String> flags(UpSettings settings, List<String> peers) {
        MachineSettings machine = settings.machine();
        String peerUrl = settings.advertisedUrl(settings.peerPort());
        var cluster = new StringBuilder(machine.name() + "=" + peerUrl);
        for (int i = 0; i < peers.size(); i++) {
            cluster.append(",peer_").append(i).append('=').append(peers.get(i));
        }
        List<String> flags = MemberFlags.of(settings);
        Collections.addAll(
                flags,
                "--name=" + machine.name(),
                "--data-dir=" + settings.data().store(),
                "--listen-client-urls="
                        + MemberFlags.listenUrl(settings.host(), settings.clientPort()),
                "--advertise-client-urls=" + settings.advertisedUrl(settings.clientPort()),
                "--listen-peer-urls=" + MemberFlags.listenUrl(settings.host(), settings.peerPort()),
                "--initial-advertise-peer-urls=" + peerUrl,
                "--initial-cluster=" + cluster,
                // A member that has lost its store must not found a second cluster.
                "--initial-cluster-state=" + (peers.isEmpty() ? "new" : "existing"),
                "--force-new-cluster=" + machine.forced());
        machine.revisionBump().ifPresent(bump -> flags.add("--bump-revision=" + bump));
        if (machine.address().isEmpty()) {
            // No other member needs old entries, and a start reads all that are kept.
            flags.addFirst("--snapshot-catchup-entries=0");
        } else if (!existsIn(settings.data().store())) {
            // Ids follow from token and address. A first machine that has lost all but its keys
            // must not get its old ones, or its former peers would mix their log with its new one.
            flags.add("--initial-cluster-token=" + UUID.randomUUID());
        }
        return flags;
    }

    /// Ends the process without an orderly close, because code that would run then can't rely on
    /// the store's state.
    private static void halt(String reason, Throwable cause) {
        try {
            LOG.error("The store halts: {}", reason, cause);
            LogQueue.flush();
        } finally {
            Runtime.getRuntime().halt(BROKEN);
        }
    }
}
