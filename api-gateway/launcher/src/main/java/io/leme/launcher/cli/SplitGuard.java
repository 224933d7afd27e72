package io.leme.launcher.cli;

import static io.leme.client.kv.ByteSequence.utf8;

import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Txn;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.maintenance.MemberStatus;
import io.leme.common.file.DurableFiles;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.BackupManifest;
import io.leme.launcher.machine.ClusterStore;
import io.leme.launcher.machine.ClusterWatch;
import io.leme.launcher.machine.PeerPorts;
import io.leme.launcher.machine.RoundBackoff;
import io.leme.store.config.MemberDirectory;
import io.leme.store.server.RestoreRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps two clusters that share keys, but not a history, from serving side by side. A *rival* is a
/// member of the other one that has a quorum.
///
/// A machine refuses to start beside a rival. If both clusters already run, the one that was
/// restored or forced later wins, because an operator has asked for it. Its machines poll the
/// former addresses, and write their own address into a rival's store. A machine that finds such an
/// entry stops, and stays down until an operator decides. If the rival keeps running, as an earlier
/// release does, the later cluster stops instead.
final class SplitGuard {
    private static final Logger LOG = LoggerFactory.getLogger(SplitGuard.class);
    private static final String SUCCESSOR = "leme/cluster/successor";
    private static final Duration ROUND = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int RESYNC_ROUNDS = 30;
    private static final int MAX_ROUNDS_BESIDE_RIVAL = 10;

    private final UpSettings settings;
    private final UpDataDirectory data;
    private long clusterId;
    private long memberId;
    private RestoreRecord own = RestoreRecord.NONE;
    private int roundsBesideRival;

    /// Probes at least every ten seconds, because a former machine serves until it is found.
    private final RoundBackoff probes = new RoundBackoff(5);

    private record Rival(String url, long epochMillis) {}

    /// The URLs of the members that `--force-new-cluster` removes.
    private final List<String> abandoned;

    /// Refuses a start beside a rival. The store has not been started, and certificates are valid.
    SplitGuard(UpSettings settings) throws IOException {
        this.settings = settings;
        this.data = settings.data();
        List<String> known = RestoreRecord.knownUrls(data.root());
        this.abandoned = settings.forcesNewCluster() ? known : List.of();
        if (!identify()) {
            return;
        }
        if (own.rehearsal()) {
            requireIsolated();
            return;
        }
        Path marker = superseded();
        if (Files.exists(marker) && Files.readString(marker).startsWith(idLine())) {
            throw new StartupException(Files.readString(marker).substring(idLine().length()));
        }
        Optional<Rival> rival =
                rivalAmong(Stream.concat(known.stream(), own.formerUrls().stream()));
        if (rival.isPresent()) {
            throw new StartupException(yieldTo(rival.get()));
        }
    }

    /// Reads the IDs and the restore record from the data directory. Returns false if the directory
    /// has no store yet.
    private boolean identify() throws IOException {
        Optional<MemberDirectory.Owner> owner = MemberDirectory.owner(data.store());
        if (owner.isPresent()) {
            clusterId = owner.get().clusterId();
            memberId = owner.get().memberId();
            own = RestoreRecord.in(data.root(), clusterId);
        }
        return owner.isPresent();
    }

    boolean isRehearsal() {
        return own.rehearsal();
    }

    private void requireIsolated() throws IOException {
        if (!InetAddress.getByName(settings.gateway().host()).isLoopbackAddress()
                || settings.machine().flags().shared().containsKey("--archive-url")) {
            throw new StartupException(
                    data.root()
                            + " is the rehearsal of a restore, and has the keys of another cluster:"
                            + " give it a loopback --bind-address and no --archive-url, or restore"
                            + " again without --rehearsal");
        }
    }

    /// Goes on looking for rivals. Has to be called before the gateway serves.
    ///
    /// @param stop ends the process with this reason
    void watch(ClusterStore store, Closer closer, Consumer<String> stop) throws IOException {
        if (!settings.api().activity().writable()
                || !identify()
                || (settings.machine().address().isEmpty() && own.equals(RestoreRecord.NONE))) {
            return;
        }
        if (abandoned.size() > 1) {
            own =
                    record(store, /* serializable= */ true)
                            .next(clusterId, own.rehearsal(), data.root(), abandoned);
            own.saveIn(data.root());
        }
        shareRecord(store);
        if (own.rehearsal()) {
            return;
        }
        Optional<Rival> successor = successor(store);
        if (successor.isPresent()) {
            throw new StartupException(yieldTo(successor.get()));
        }
        ClusterWatch.Round round =
                () -> {
                    round(store).ifPresent(stop);
                    return isSettled(store);
                };
        var task = store.watch().whenDue(RESYNC_ROUNDS, round);
        closer.add(ClusterStore.repeat("split-guard", ROUND, task));
    }

    /// Whether the record is shared, and no address is known at which a rival could appear.
    private boolean isSettled(ClusterStore store) throws IOException {
        return own.formerUrls().isEmpty()
                && own.epochMillis() <= record(store, /* serializable= */ true).epochMillis()
                && store.text(SUCCESSOR, /* serializable= */ true).isEmpty();
    }

    /// The first start of a new history puts its record into the store, and later machines copy it.
    private void shareRecord(ClusterStore store) throws IOException {
        RestoreRecord stored = record(store, /* serializable= */ true);
        if (own.epochMillis() > stored.epochMillis()) {
            try {
                if (stored.clusterId() != clusterId && abandoned.isEmpty()) {
                    BackupManifest.endInvitations(store);
                }
                var put = Operation.put(utf8(RestoreRecord.KEY), utf8(own.text()));
                var _ = store.client().kv().txn(Txn.of(put, Operation.delete(utf8(SUCCESSOR))));
            } catch (StoreException refused) {
                // An alarm refuses writes, and only a running member can clear it.
                LOG.debug("The next round has to record the restore", refused);
            }
        } else if (stored.clusterId() == clusterId && !stored.equals(own)) {
            own = stored;
            own.saveIn(data.root());
        }
    }

    /// Looks for rivals once. Returns the reason to stop, if there is one.
    private Optional<String> round(ClusterStore store) throws IOException {
        shareRecord(store);
        Optional<Rival> successor = successor(store);
        if (successor.isPresent()) {
            return Optional.of(yieldTo(successor.get()));
        }
        if (own.formerUrls().isEmpty() || !probes.isDue()) {
            return Optional.empty();
        }
        List<String> members =
                store.client().maintenance().members(/* linearizable= */ false).stream()
                        .flatMap(each -> each.clientUrls().stream())
                        .toList();
        Optional<Rival> rival =
                rivalAmong(own.formerUrls().stream().filter(url -> !members.contains(url)));
        roundsBesideRival = rival.isEmpty() ? 0 : roundsBesideRival + 1;
        if (rival.isPresent()) {
            probes.reset();
            if (isLater(rival.get()) || roundsBesideRival > MAX_ROUNDS_BESIDE_RIVAL) {
                return Optional.of(yieldTo(rival.get()));
            }
            LOG.warn("The former cluster serves at {}, and is told to stop", rival.get().url());
            try (LemeClient other = UpStore.connect(rival.get().url(), data, TIMEOUT)) {
                new ClusterStore(other)
                        .put(SUCCESSOR, settings.advertisedUrl(settings.clientPort()));
            }
        }
        return Optional.empty();
    }

    /// Returns the later cluster that has written its address into this store, if it still serves
    /// there.
    private Optional<Rival> successor(ClusterStore store) {
        return rivalAmong(store.text(SUCCESSOR, /* serializable= */ true).stream())
                .filter(this::isLater);
    }

    private boolean isLater(Rival rival) {
        return rival.epochMillis() > own.epochMillis();
    }

    /// Returns the message with which this machine stops. A later rival is recorded on disk,
    /// because this machine would otherwise take over while that one restarts.
    private String yieldTo(Rival rival) {
        String problem =
                "the member at %s has this cluster's keys, but another history"
                        .formatted(rival.url());
        if (!isLater(rival)) {
            return problem
                    + ". To go on with the data here, stop all machines of that cluster first. To"
                    + " go on with that cluster, see 'leme status' there";
        }
        String message =
                """
                %s, from a restore or a forced start at %s. To join that cluster, use an \
                invitation and a new --data-dir. To go on with the data here instead, stop all \
                its machines and delete %s\
                """
                        .formatted(
                                problem, Instant.ofEpochMilli(rival.epochMillis()), superseded());
        DurableFiles.createPrivate(data.cluster());
        DurableFiles.writePublic(superseded(), idLine() + message);
        return message;
    }

    private Path superseded() {
        return data.cluster().resolve("superseded");
    }

    /// The cluster ID, which keeps the marker from applying to a store that is restored here later.
    private String idLine() {
        return Long.toHexString(clusterId) + "\n";
    }

    private Optional<Rival> rivalAmong(Stream<String> urls) {
        return urls
                .distinct()
                .map(url ->
                        CompletableFuture.supplyAsync(
                                () -> rivalAt(url), Thread::startVirtualThread))
                .toList()
                .stream()
                .flatMap(answer -> answer.join().stream())
                .max(Comparator.comparingLong(Rival::epochMillis));
    }

    /// Returns the rival at a URL. A server with another CA is none, because it fails the
    /// handshake.
    private Optional<Rival> rivalAt(String url) {
        // Much cheaper than a client, for the addresses at which nothing runs any more.
        if (!PeerPorts.isOpen(url)) {
            return Optional.empty();
        }
        try (LemeClient other = UpStore.connect(url, data, TIMEOUT)) {
            Maintenance member = other.maintenance();
            MemberStatus status = member.status(member.endpoints().getFirst());
            if (status.raft().leaderId() == 0) {
                return Optional.empty();
            }
            RestoreRecord theirs = record(new ClusterStore(other), /* serializable= */ false);
            // A forced cluster keeps its id. A machine that has just joined lacks the record.
            boolean isRival =
                    status.identity().clusterId() != clusterId
                            || theirs.epochMillis() < own.epochMillis()
                            || (theirs.epochMillis() > own.epochMillis()
                                    && member.members(true).stream()
                                            .noneMatch(each -> each.id() == memberId));
            return isRival && !theirs.rehearsal()
                    ? Optional.of(new Rival(url, theirs.epochMillis()))
                    : Optional.empty();
        } catch (StoreException | IOException silent) {
            LOG.debug("{} does not answer", url, silent);
            return Optional.empty();
        }
    }

    private static RestoreRecord record(ClusterStore store, boolean serializable)
            throws IOException {
        Optional<String> text = store.text(RestoreRecord.KEY, serializable);
        return text.isEmpty()
                ? RestoreRecord.NONE
                : RestoreRecord.parse(text.get(), RestoreRecord.KEY);
    }
}
