package io.leme.store.server;

import io.leme.common.file.DurableFiles;
import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.apply.MemberRecord;
import io.leme.store.apply.MemberRegistry;
import io.leme.store.apply.SoleMemberReset;
import io.leme.store.apply.StateRestore;
import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.MemberDirectory.Owner;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.log.LogReset;
import io.leme.store.service.cluster.KnownCluster;
import io.leme.store.storage.Backend;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.UnknownFormatException;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes a member the only one of its cluster, with its ids and all its data (etcd:
/// `--force-new-cluster`). The revision is bumped, because the member may lack the latest ones.
///
/// Two empty files in the data directory track the flag. While the first exists, the change is
/// unfinished, and the next start repeats it with or without the flag. The second exists from then
/// until a start without the flag, and the flag has no effect meanwhile: otherwise a flag that was
/// left on would split the cluster at the first restart after members were added.
final class ForcedNewCluster {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedNewCluster.class);
    private static final List<URI> DEFAULT_PEER_URLS = List.of(URI.create("http://localhost:2380"));

    private final StoreSettings settings;
    private final Path root;
    private final Path pending;
    private final Path done;

    private ForcedNewCluster(StoreSettings settings) {
        this.settings = settings;
        this.root = settings.member().dataDirectory().toAbsolutePath().normalize();
        this.pending = root.resolve("force-new-cluster.pending");
        this.done = root.resolve("force-new-cluster.done");
    }

    /// Has to run at every start, before the identity of the member is read from its directory.
    ///
    /// @throws InvalidSettingsException when the directory is in use or cannot be changed
    public static void run(StoreSettings settings) {
        try {
            new ForcedNewCluster(settings).run();
        } catch (IOException
                | StorageException
                | UncheckedIOException
                | UnknownFormatException failure) {
            throw new InvalidSettingsException(
                    "--force-new-cluster: cannot change %s: %s"
                            .formatted(settings.member().dataDirectory(), failure));
        }
    }

    // The lock is only held.
    @SuppressWarnings("try")
    private void run() throws IOException {
        boolean wanted = settings.member().forceNewCluster();
        if (!wanted && !Files.exists(pending) && !Files.exists(done)) {
            return;
        }
        DurableFiles.createDirectories(root);
        try (Closeable lock = MemberDirectory.lockOnly(root)) {
            if (Files.exists(pending) || (wanted && !Files.exists(done))) {
                force();
            } else if (wanted) {
                LOG.warn(
                        "--force-new-cluster has no effect, because the last start had it too:"
                                + " remove the flag, or delete {} to force a new cluster again",
                        done);
            }
            if (!wanted) {
                Files.deleteIfExists(done);
                DurableFiles.sync(root);
            }
        }
    }

    private void force() throws IOException {
        Optional<Owner> owner = MemberDirectory.owner(root);
        if (owner.isEmpty()) {
            LOG.warn("--force-new-cluster has no effect, because {} has no data", root);
            create(done);
            return;
        }
        Path log = MemberDisks.open(root, settings.member().walDirectory()).log();
        keepOnly(owner.get(), log);
        DurableFiles.move(pending, done);
    }

    private void keepOnly(Owner owner, Path logDirectory) throws IOException {
        long id = owner.memberId();
        LOG.warn("forcing a new cluster whose only member is {}", Long.toHexString(id));
        StoreSettings alone = alone(owner, settings.member().urls().peer());
        var log = new LogReset(RatisSettingsFactory.of(alone, logDirectory));
        Path state = root.resolve("state");
        LogPosition entry;
        List<URI> urls;
        try (var applier = new Applier(state, RocksBackend::open, ApplyObserver.NONE)) {
            log.inspect(applier);
            create(pending);
            entry = log.replay(applier);
            urls = peerUrls(applier.members().member(id));
        }
        MemberRegistry members;
        try (Backend backend = RocksBackend.open(new StateDirectory(state).current())) {
            List<String> texts = urls.stream().map(URI::toString).toList();
            var self = new MemberRecord(id, settings.member().name(), texts, List.of());
            var revisions = StateRestore.afterLoss(settings.member().revisionBump());
            members = new SoleMemberReset(self, founders(owner), revisions).run(backend, entry);
        }
        log.restartAfter(entry, RatisSettingsFactory.address(urls.getFirst()), members.removed());
        MemberDirectory.mark(root, alone(owner, urls));
        KnownCluster.forget(root);
        LOG.warn(
                "forced a new cluster, with the peer URLs {}; removed the members {}",
                urls,
                members.removed().stream().map(Long::toHexString).sorted().toList());
    }

    /// The advertised peer URLs, because the directory may have been moved to another host. The
    /// stored ones stay if none are given.
    private List<URI> peerUrls(Optional<MemberRecord> stored) {
        List<URI> advertised = settings.member().urls().peer();
        return stored.isPresent() && advertised.equals(DEFAULT_PEER_URLS)
                ? stored.get().peerUrls().stream().map(URI::create).toList()
                : advertised;
    }

    private Set<Long> founders(Owner owner) {
        boolean flagsFit = settings.cluster().clusterId() == owner.clusterId();
        return (flagsFit ? settings.cluster().members() : owner.founders())
                .stream().map(MemberAddress::id).collect(Collectors.toSet());
    }

    private StoreSettings alone(Owner owner, List<URI> peerUrls) {
        var self = new MemberAddress(owner.memberId(), settings.member().name(), peerUrls);
        return settings.asFounder(owner.memberId(), owner.clusterId(), List.of(self));
    }

    private void create(Path marker) throws IOException {
        Files.write(marker, new byte[0]);
        DurableFiles.sync(marker);
        DurableFiles.sync(root);
    }
}
