package io.leme.store;

import io.leme.common.lifecycle.Closer;
import io.leme.store.apply.Applier;
import io.leme.store.auth.SimpleTokenProvider;
import io.leme.store.base.DamagedDataException;
import io.leme.store.base.Ticker;
import io.leme.store.command.PublishMember;
import io.leme.store.config.ClusterSettings;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.MemberSettings;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.FatalErrorHandler;
import io.leme.store.consensus.Health;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.groupcommit.GroupCommit;
import io.leme.store.consensus.groupcommit.GroupCommitEnvironment;
import io.leme.store.consensus.groupcommit.GroupCommitLimits;
import io.leme.store.consensus.groupcommit.LeaderHistory;
import io.leme.store.consensus.groupcommit.SchedulingRule;
import io.leme.store.follow.Follower;
import io.leme.store.ratis.RatisNode;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.log.UnusableLogException;
import io.leme.store.rpc.ClientPort;
import io.leme.store.rpc.convert.ProtobufEventEncoder;
import io.leme.store.server.ApplyEventDispatcher;
import io.leme.store.server.ClusterBootstrap;
import io.leme.store.server.MemberArchive;
import io.leme.store.server.MemberDisks;
import io.leme.store.server.MemberFollowing;
import io.leme.store.server.MemberLeases;
import io.leme.store.server.MemberPorts;
import io.leme.store.server.MembershipTasks;
import io.leme.store.server.PeriodicTasks;
import io.leme.store.server.RatisSettingsFactory;
import io.leme.store.server.ServiceFactory;
import io.leme.store.server.StartCheck;
import io.leme.store.server.StoreExecutors;
import io.leme.store.server.metrics.OperationMetrics;
import io.leme.store.server.metrics.PeerMetrics;
import io.leme.store.server.metrics.StoreMetrics;
import io.leme.store.server.repair.DamageJournal;
import io.leme.store.server.repair.RepairStop;
import io.leme.store.server.repair.Scrubber;
import io.leme.store.server.repair.SelfRepair;
import io.leme.store.service.cluster.FormatUpgrade;
import io.leme.store.service.cluster.RevisionClock;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.UnknownFormatException;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.store.storage.rocksdb.RocksLatencyMetrics;
import io.leme.store.telemetry.Metrics;
import io.leme.store.watch.ThrottledExecutor;
import io.leme.store.watch.WatchHub;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running member: wires everything from the data directory up to the client port, and closes it
/// in reverse order.
public final class StoreServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoreServer.class);

    private final StoreSettings settings;
    private final DamageJournal journal;
    private final Closer resources = new Closer();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> removed = new CompletableFuture<>();
    private final CompletableFuture<Void> published = new CompletableFuture<>();
    private final CompletableFuture<DamagedDataException> damage = new CompletableFuture<>();
    private CompletableFuture<Void> copied = CompletableFuture.completedFuture(null);
    private final StoreExecutors threads = new StoreExecutors();
    private final PeriodicTasks tasks = new PeriodicTasks(threads.timers);
    private final Metrics metrics = new Metrics();
    private final StoreMetrics storeMetrics = new StoreMetrics(metrics);
    private final RandomGenerator random = new SecureRandom();
    private final SimpleTokenProvider tokens;
    private final ApplyEventDispatcher events;
    private final MemberPorts ports;
    private Optional<Health> health = Optional.empty();
    private Optional<MembershipTasks> membershipTasks = Optional.empty();

    /// The data directory, until the peer port is open. A member without data neither campaigns nor
    /// votes before that.
    private Optional<MemberDirectory> beforePeers = Optional.empty();

    private StoreServer(StoreSettings settings, DamageJournal journal) {
        this.journal = journal;
        this.settings = settings;
        this.tokens =
                new SimpleTokenProvider(
                        Ticker.SYSTEM, settings.member().authentication().tokenTtl());
        this.events = new ApplyEventDispatcher(tokens);
        this.ports = new MemberPorts(settings, resources, threads, metrics, random);
    }

    /// Starts a member. Returns when its client port is open, which is before it has a leader.
    /// Connections to that port wait until the member has caught up, for a bounded time.
    ///
    /// @param halt called when the member must not continue
    /// @throws io.leme.store.config.InvalidSettingsException when the settings do not fit the data
    ///   directory or a port is taken
    /// @throws IOException when the log cannot be opened, damage cannot be repaired, or the initial
    ///   check finds corruption
    public static StoreServer start(StoreSettings settings, FatalErrorHandler halt)
            throws IOException {
        StartCheck.run(settings);
        StoreSettings resolved = ClusterBootstrap.resolve(settings);
        var journal = new DamageJournal(resolved.member().dataDirectory(), InstantSource.system());
        // Each attempt can find damage in one more part, which the next one repairs.
        for (int findings = 0; ; findings++) {
            try {
                return attempt(resolved, journal, halt);
            } catch (IOException failure) {
                if (findings == DamagedDataException.Part.values().length
                        || !journal.note(failure)) {
                    throw failure;
                }
            }
        }
    }

    private static StoreServer attempt(
            StoreSettings settings, DamageJournal journal, FatalErrorHandler halt)
            throws IOException {
        StoreServer server = new StoreServer(settings, journal);
        try {
            server.open((reason, cause) -> {
                try {
                    var _ = journal.note(cause);
                } finally {
                    halt.halt(reason, cause);
                }
            });
            return server;
        } catch (UnknownFormatException later) {
            server.close();
            throw new InvalidSettingsException(
                    "--data-dir: %s: %s"
                            .formatted(settings.member().dataDirectory(), later.getMessage()));
        } catch (UnusableLogException unusable) {
            server.abort();
            String wayOut =
                    SelfRepair.wayOut(
                            settings.member().id(), RatisSettingsFactory.otherMembers(settings));
            throw new IOException(unusable.getMessage() + ". " + wayOut, unusable);
        } catch (StorageException | UncheckedIOException failure) {
            server.abort();
            String cause = failure.getCause() == null ? "" : ": " + failure.getCause();
            throw new IOException(failure.getMessage() + cause, failure);
        } catch (IOException | RuntimeException failure) {
            server.abort();
            throw failure;
        }
    }

    private void abort() {
        beforePeers.ifPresent(MemberDirectory::discardIfNew);
        close();
    }

    /// Completes when the member accepts clients and was published to the cluster.
    public CompletableFuture<Void> ready() {
        return ready.copy();
    }

    /// Completes when a standby has its first complete copy of the source; otherwise at once.
    public CompletableFuture<Void> copied() {
        return copied.copy();
    }

    /// Serves clients in this JVM without a network, with the same checks as the client port.
    ///
    /// @param commonName identifies these clients, as a certificate with this name does on the port
    /// @return the endpoint for the client library
    public String openInProcess(String commonName) {
        return "in-process:" + ports.clientPort().openInProcess(commonName);
    }

    /// The port of the first client URL, which the system has chosen if that URL has port 0.
    public int clientPort() {
        return ports.firstClientPort();
    }

    /// Completes when this member was removed from its cluster and should stop.
    public CompletableFuture<Void> removed() {
        return removed.copy();
    }

    /// Tells the members at these URLs of this one's new peer URL, and completes when the log has
    /// it. Fails if this member runs elsewhere too.
    public CompletableFuture<Void> move(List<String> others) {
        return membershipTasks.orElseThrow().move(others, published);
    }

    /// Names a part that hangs, if there is one.
    public Optional<String> stall() {
        return health.flatMap(it -> it.verdict().hung()).map(Health.Part::subject);
    }

    /// As [Health#onVerdict].
    public void onVerdict(Consumer<Health.Verdict> listener) {
        health.orElseThrow().onVerdict(listener);
    }

    /// Stops everything in order, within 5 s.
    @Override
    public void close() {
        // First, also after a failed start, because the tasks use the resources.
        tasks.close();
        resources.close();
    }

    /// The data directory, and what follows the state that is in it.
    private record StateStage(
            Path root,
            MemberDisks disks,
            RatisSettings raft,
            Applier state,
            WatchHub hub,
            MemberLeases leases) {}

    /// The replicated log, and the way to propose commands to it.
    private record LogStage(RatisNode node, RevisionClock clock, GroupCommit proposals) {}

    /// The services for clients, and the tasks that follow the members of the cluster.
    private record ServiceStage(
            ClientPort.Services services, MembershipTasks membership, FormatUpgrade upgrade) {}

    /// Each stage uses only those before it.
    private void open(FatalErrorHandler halt) throws IOException {
        Optional<MemberArchive> archive = openArchive();
        StateStage stored = openState(halt);
        LogStage log = openLog(stored, halt);
        ServiceStage served = startServices(stored, log, halt);
        exportMetrics(stored, log, served.services);
        archive.ifPresent(it -> startArchive(it, stored, log));
        startScrubber(stored.state, log.node, halt);
        ports.open(served.services, log.node, stored.state);
        publish(served.membership, log, stored.state, served.upgrade);
        health = Optional.of(log.node.health());
        membershipTasks = Optional.of(served.membership);
    }

    private StateStage openState(FatalErrorHandler halt) throws IOException {
        MemberDirectory directory =
                resources.add("data directory", MemberDirectory.claim(settings));
        beforePeers = Optional.of(directory);
        MemberDisks disks = MemberDisks.open(directory.path(), settings.member().walDirectory());
        ports.forgetEarlierListeners();
        resources.add("threads", threads);
        RatisSettings raft = RatisSettingsFactory.of(settings, disks.log());
        repair(raft, directory.state());
        RocksLatencyMetrics times = storeMetrics.disk();
        BackendFactory backends = path -> RocksBackend.open(path, times, Ticker.SYSTEM);
        if (settings.member().maintenance().scrubInterval().isZero()) {
            backends = backends.unverifiedAtStart();
        }

        Applier state =
                resources.add(
                        "state",
                        new Applier(directory.state(), backends, events, damage::complete));
        WatchHub hub = resources.add("watches", watches(state, halt));
        MemberLeases leases = new MemberLeases(state, settings.cluster().electionTimeout());
        events.join(hub, leases.clock(), leases::load);
        events.onFollowed(leases::followed);
        hub.start();
        return new StateStage(directory.path(), disks, raft, state, hub, leases);
    }

    private void repair(RatisSettings raft, Path state) throws IOException {
        if (journal.hasFindings()) {
            int maxRepairs = settings.member().maintenance().maxRepairs();
            new SelfRepair(
                            raft,
                            RatisSettingsFactory.otherMembers(settings),
                            state,
                            journal,
                            maxRepairs)
                    .run();
        }
        int repairs = journal.repairs();
        metrics.counter(
                "leme_store_repairs_total", "Repairs of this data directory.", () -> repairs);
    }

    private void startScrubber(Applier state, RatisNode node, FatalErrorHandler halt) {
        var scrubber =
                new Scrubber(
                        List.of(
                                pause -> state.verify(bytes -> Thread.sleep(pause.apply(bytes))),
                                node.verification()::run),
                        settings.member().maintenance().scrubInterval(),
                        damage::complete);
        resources.add("scrubber", scrubber).start(metrics);
        var _ = damage.thenAccept(new RepairStop(node, this::close, halt));
    }

    private LogStage openLog(StateStage stored, FatalErrorHandler halt) throws IOException {
        Applier state = stored.state;

        var retention = RatisSettingsFactory.retention(settings);
        RatisNode node =
                RatisNode.open(stored.raft, state, halt, retention, Ticker.SYSTEM, Ticker.SYSTEM);
        resources.add("log", node);
        beforePeers = Optional.empty();
        var clock =
                new RevisionClock(
                        InstantSource.system(),
                        Ticker.SYSTEM,
                        state::format,
                        () -> state.position().timeMillis());
        GroupCommit proposals = proposals(node, clock);
        node.needsCommitsAtOnce(() ->
                stored.hub.counts().streams() > 0
                        || state.auth().hasUsers()
                        || state.follow().state().isFollower());
        node.leadership().addListener(new LeaderLog());
        // Leases expire on time, also while nothing is written.
        tasks.followPace(node.pace(), () -> stored.leases.clock().size() == 0);
        stored.leases.start(proposals, node.leadership(), tasks);
        // These count events, so they can't wait for the other metrics.
        storeMetrics.consensus(node.leadership(), proposals);
        storeMetrics.health(node.health());
        node.onSync(storeMetrics.logSyncs());
        return new LogStage(node, clock, proposals);
    }

    private ServiceStage startServices(StateStage stored, LogStage log, FatalErrorHandler halt)
            throws IOException {
        Applier state = stored.state;
        RatisNode node = log.node;
        // Before the services, whose reads and renewals go through a standby.
        var following =
                resources.add(
                        "follower",
                        new MemberFollowing(settings, node, state, log.proposals, random));
        var factory =
                new ServiceFactory(
                        settings,
                        node,
                        state,
                        log.proposals,
                        threads,
                        random,
                        following.follower());
        var services = factory.create(tokens, stored.leases.clock(), stored.hub, tasks);
        events.join(services.maintenanceServices().maintenance().compactions());
        var quota = services.maintenanceServices().quota();
        resources.add("disk monitor", stored.disks.monitor(state, node, quota, threads));
        var membership =
                new MembershipTasks(settings, node, services.members(), state, threads, tasks);
        var _ = membership.start(events).thenRun(() -> removed.complete(null));
        factory.checkInitialState(services.members());
        following.start(services, events, metrics);
        copied = following.follower().map(Follower::complete).orElse(copied);
        var _ = published.thenRun(() -> following.requireFlag(events, halt));
        membership.compareClocks(log.clock);
        var upgrade = membership.upgradeFormat(events.counts(), log.proposals, log.clock);
        factory.join(upgrade);
        stored.leases.join(upgrade);
        return new ServiceStage(services, membership, upgrade);
    }

    private void exportMetrics(StateStage stored, LogStage log, ClientPort.Services services) {
        storeMetrics.state(stored.state, log.node.health());
        storeMetrics.watches(stored.hub);
        storeMetrics.applied(events.counts());
        storeMetrics.members(services.members()::lacksVote);
        storeMetrics.quota(settings.member().maintenance().quotaBytes(), stored.root);
        storeMetrics.services(services, events.counts());
        new OperationMetrics(metrics).of(stored.state, events.counts(), services);
        new PeerMetrics(metrics, log.node.leadership().self(), log.node.peerStats())
                .register(services.members()::ids);
    }

    private void startArchive(MemberArchive archive, StateStage stored, LogStage log) {
        InstantSource clock = log.clock::now;
        resources.add(
                archive.start(log.node, stored.state, log.proposals, clock, stored.root, metrics));
    }

    private Optional<MemberArchive> openArchive() {
        long clusterId = settings.cluster().clusterId();
        boolean follows = settings.member().follow().isPresent();
        return settings.member()
                .archive()
                .map(archive -> resources.add(new MemberArchive(archive, clusterId, follows)));
    }

    private WatchHub watches(Applier state, FatalErrorHandler halt) {
        ThrottledExecutor history =
                new ThrottledExecutor(
                        threads.history,
                        () -> state.applied().index(),
                        Ticker.SYSTEM,
                        LockSupport::parkNanos);
        return new WatchHub(
                state,
                new ProtobufEventEncoder(),
                history,
                settings.cluster().maxRequestBytes(),
                cause -> halt.halt("the watch hub failed", cause));
    }

    private GroupCommit proposals(RatisNode node, RevisionClock clock) {
        ClusterSettings cluster = settings.cluster();
        LeaderHistory leaders = new LeaderHistory(Ticker.SYSTEM, cluster.electionTimeout());
        node.leadership().addListener(leaders);
        GroupCommit proposals =
                resources.add(
                        "proposals",
                        new GroupCommit(
                                settings.member().id(),
                                random.nextLong() >>> 1,
                                node.entryLog(),
                                GroupCommitLimits.standard(
                                        cluster.maxRequestBytes(), cluster.electionTimeout()),
                                leaders,
                                new GroupCommitEnvironment(
                                        Ticker.SYSTEM,
                                        clock::envelopeMillis,
                                        EnumSet.allOf(SchedulingRule.class),
                                        threads.answers,
                                        threads.timers)));
        node.leadership().addListener(proposals);
        node.onSync(proposals::synced);
        tasks.schedule(GroupCommit.TIMEOUT_CHECK, proposals::expire);

        events.join(proposals);
        return proposals;
    }

    private void publish(
            MembershipTasks membership, LogStage log, Applier state, FormatUpgrade upgrade) {
        RatisNode node = log.node;
        MemberSettings member = settings.member();
        // The URLs are sorted, as in etcd.
        PublishMember self =
                new PublishMember(
                        member.id(),
                        member.name(),
                        member.urls().peer().stream().map(URI::toString).sorted().toList(),
                        ports.advertisedClientUrls().stream().sorted().toList());
        var _ = membership.publish(log.proposals, self).thenAccept(published::complete);
        var _ =
                published
                        .thenCompose(_ -> upgrade.beforeClients())
                        .runAfterBoth(
                                ports.acceptClientsWhenCaughtUp(
                                        node, tasks, published, state::awaitsBump, upgrade),
                                () -> {
                                    MemberPorts.logConnections(node.peerStats());
                                    LOG.info("ready to serve client requests");
                                    ready.complete(null);
                                });
    }

    /// Logs changes of the leader.
    private static final class LeaderLog implements LeaderView.Listener {
        @Override
        public void leaderChanged(OptionalLong leader) {
            if (leader.isPresent()) {
                LOG.info("leader is {}", Long.toHexString(leader.getAsLong()));
            } else {
                LOG.info("no leader");
            }
        }
    }
}
