package io.leme.store.server;

import io.leme.store.apply.Applier;
import io.leme.store.auth.JwtTokenProvider;
import io.leme.store.auth.Passwords;
import io.leme.store.auth.SimpleTokenProvider;
import io.leme.store.auth.TokenProvider;
import io.leme.store.base.StoreBudget;
import io.leme.store.base.Ticker;
import io.leme.store.command.FollowState;
import io.leme.store.config.ClusterSettings;
import io.leme.store.config.MemberSettings;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.AuthoredProposer;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.Proposer;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.follow.Follower;
import io.leme.store.follow.FollowerExtension;
import io.leme.store.lease.LeaseClock;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.offline.bolt.BoltWriter;
import io.leme.store.offline.etcd.EtcdExport;
import io.leme.store.ratis.RatisNode;
import io.leme.store.rpc.ClientPort;
import io.leme.store.rpc.call.CallerProposer;
import io.leme.store.rpc.top.CallOrigin;
import io.leme.store.rpc.watch.LineageInterceptor;
import io.leme.store.service.BoundedExecutor;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.ComparisonLimit;
import io.leme.store.service.KeyValueOperations;
import io.leme.store.service.LargeDeletionProposer;
import io.leme.store.service.LeaseOperations;
import io.leme.store.service.ReadLane;
import io.leme.store.service.RewriteLimit;
import io.leme.store.service.SpaceProposer;
import io.leme.store.service.UsersAndRoles;
import io.leme.store.service.cluster.FormatUpgrade;
import io.leme.store.service.cluster.Members;
import io.leme.store.service.maintenance.Alarms;
import io.leme.store.service.maintenance.AutoCompactor;
import io.leme.store.service.maintenance.AutoDisarmer;
import io.leme.store.service.maintenance.CompactionHashes;
import io.leme.store.service.maintenance.CorruptionCheck;
import io.leme.store.service.maintenance.HealthChecks;
import io.leme.store.service.maintenance.InitialCorruptionCheck;
import io.leme.store.service.maintenance.MaintenanceOperations;
import io.leme.store.service.maintenance.MemberHashes;
import io.leme.store.service.maintenance.SnapshotArchives;
import io.leme.store.service.maintenance.SpaceQuota;
import io.leme.store.storage.Reader;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.store.watch.WatchHub;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Creates the services that a member offers to its clients, and schedules their periodic tasks.
public final class ServiceFactory {
    private static final Duration SIZE_CHECK = Duration.ofMillis(200);

    private final StoreSettings settings;
    private final RatisNode node;
    private final Applier state;
    private final AuthoredProposer proposer;
    private final StoreExecutors threads;
    private final BoundedExecutor hashing;
    private final RandomGenerator random;
    private final Optional<Follower> follower;
    private final CompletableFuture<FormatUpgrade> upgrade = new CompletableFuture<>();
    private Optional<InitialCorruptionCheck> initialCheck = Optional.empty();

    /// @param proposer proposes for the member itself, not for a client
    public ServiceFactory(
            StoreSettings settings,
            RatisNode node,
            Applier state,
            AuthoredProposer proposer,
            StoreExecutors threads,
            RandomGenerator random,
            Optional<Follower> follower) {
        this.follower = follower;
        this.settings = settings;
        this.node = node;
        this.state = state;
        this.proposer = proposer;
        this.threads = threads;
        this.hashing =
                new BoundedExecutor(task ->
                        threads.reader(ReadLane.SCANS, CallOrigin.currentRequester(""))
                                .execute(task));
        this.random = random;
    }

    public ClientPort.Services create(
            SimpleTokenProvider tokens, LeaseClock clock, WatchHub hub, PeriodicTasks tasks) {
        Duration timeout = requestTimeout();
        Optional<JwtTokenProvider> signed =
                JwtTokenProviderFactory.signed(settings.member().authentication().tokens());
        CallerAuthenticator callers =
                new CallerAuthenticator(
                        state::auth,
                        signed.<TokenProvider>map(each -> each).orElse(tokens),
                        new CallerAuthenticator.Lag(
                                () -> state.applied().index(), timeout, threads.answers));
        var deleting =
                new LargeDeletionProposer(
                        proposer, state::format, () -> raiseTo(StateFormat.LARGE_DELETIONS));
        CallerProposer asCaller =
                new CallerProposer(
                        inSpaces(deleting, tasks), callers, CallOrigin::currentRequester);
        LeaseOperations leases = leases(asCaller, clock);
        Members members = members(asCaller);
        follower.ifPresent(it -> leases.wrapRenewals(it::renewer));
        KeyValueOperations local = keyValues(asCaller, node.readIndex());
        KeyValueOperations current =
                follower.map(it -> keyValues(asCaller, it.sourceReadIndex())).orElse(local);
        node.health().watchReads(threads.readers::any, current.times()::storageFailures);
        return new ClientPort.Services(
                current,
                local,
                leases,
                members,
                maintenance(asCaller, members, tasks),
                new HealthChecks(
                        node.leadership(),
                        follower.map(Follower::healthReadIndex).orElse(node.readIndex()),
                        state,
                        timeout,
                        new HealthChecks.MemberState(
                                state::alarms, members::isLearner, node.health()::verdict)),
                hub,
                new LineageInterceptor(this::ownLineage),
                new UsersAndRoles(state::auth, asCaller::bound, node.readIndex(), secrets(signed)),
                callers,
                new FollowerExtension(
                        follower,
                        state,
                        node.readIndex(),
                        callers,
                        settings.member().security().writerIdentity()));
    }

    /// A standby has the revisions of its source, so clients may come to it with another lineage.
    private Optional<Lineage> ownLineage() {
        return Optional.of(state.lineage())
                .filter(it -> it.last().index() >= 0)
                .filter(_ -> state.follow().state().phase() == FollowState.Phase.NONE);
    }

    /// Sets the upgrade, which is created later because it needs the services.
    public void join(FormatUpgrade created) {
        upgrade.complete(created);
    }

    private CompletableFuture<?> raiseTo(int format) {
        return upgrade.thenCompose(it -> it.raiseTo(format));
    }

    private AuthoredProposer inSpaces(AuthoredProposer next, PeriodicTasks tasks) {
        var rewrites =
                new RewriteLimit(
                        settings.member().maintenance().quotaBytes(),
                        state::liveBytes,
                        Ticker.SYSTEM);
        var spaces =
                new SpaceProposer(
                        next,
                        state,
                        rewrites,
                        requester -> threads.reader(ReadLane.RANGES, requester),
                        () -> raiseTo(StateFormat.SPACES));
        tasks.schedule(SIZE_CHECK, rewrites::measure);
        tasks.schedule(Duration.ofSeconds(1), spaces::tick);
        return new ComparisonLimit(
                spaces, state, requester -> threads.reader(ReadLane.TRANSACTIONS, requester));
    }

    private KeyValueOperations keyValues(Proposer asCaller, ReadIndex readIndex) {
        ReadViewSource views = follower.<ReadViewSource>map(it -> it::openView).orElse(state);
        return new KeyValueOperations(
                asCaller,
                readIndex,
                views,
                state::hold,
                state::compactionCompleted,
                (lane, caller) ->
                        threads.reader(lane, CallOrigin.currentRequester(caller.identity().user())),
                state::isNarrow,
                Ticker.SYSTEM);
    }

    /// Runs the initial check for corruption, if it is enabled. Has to be called after [#create],
    /// when the addresses of the members are set.
    ///
    /// @throws IOException if this member must not start
    public void checkInitialState(Members members) throws IOException {
        if (initialCheck.isPresent()) {
            node.replayed().join();
            initialCheck.get().run(members.ids());
        }
    }

    private LeaseOperations leases(CallerProposer asCaller, LeaseClock clock) {
        Duration electionTimeout = settings.cluster().electionTimeout();
        return new LeaseOperations(
                asCaller,
                node.readIndex(),
                node.leadership(),
                node.peerCalls(),
                clock,
                state,
                new LeaseOperations.Settings(
                        LeaseOperations.Settings.shortestTtlSeconds(electionTimeout),
                        StoreBudget.ofHeap().leaseBytes() / LeaseClock.LEASE_BYTES,
                        CallOrigin::currentRequester,
                        requestTimeout(),
                        random,
                        new BoundedExecutor(threads.reads),
                        new BoundedExecutor(threads.renewalChecks)),
                Ticker.SYSTEM);
    }

    private Members members(CallerProposer asCaller) {
        ClusterSettings cluster = settings.cluster();
        MemberSettings.Reconfiguration reconfiguration = settings.member().reconfiguration();
        return new Members(
                new Members.Settings(
                        cluster.clusterId(),
                        settings.added() ? List.of() : cluster.members(),
                        reconfiguration.strict(),
                        reconfiguration.maxLearners(),
                        reconfiguration.oddVoters(),
                        urls -> cluster.newMemberId(urls, Instant.now().getEpochSecond())),
                state::members,
                node.readIndex(),
                asCaller::bound,
                node.leadership(),
                node.peerCalls(),
                node.membership());
    }

    private ClientPort.MaintenanceServices maintenance(
            Proposer asCaller, Members members, PeriodicTasks tasks) {
        MemberSettings.Maintenance configured = settings.member().maintenance();
        long member = settings.member().id();
        Alarms ownAlarms = new Alarms(state::alarms, proposer, node.readIndex());
        SpaceQuota quota =
                new SpaceQuota(
                        configured.quotaBytes(),
                        state::diskBytes,
                        member,
                        ownAlarms,
                        () -> node.health().verdict().othersHaveRoom());
        tasks.schedule(SIZE_CHECK, quota::measure);
        AutoCompactor compactor =
                new AutoCompactor(
                        configured.compaction(),
                        state::revision,
                        node.leadership(),
                        follower.<Proposer>map(it -> it::proposeCompaction).orElse(proposer));
        tasks.scheduleSteadily(compactor.interval(), compactor::run);
        Alarms alarms = new Alarms(state::alarms, asCaller, node.readIndex());
        MaintenanceOperations maintenance =
                new MaintenanceOperations(
                        node.leadership(),
                        node.health()::verdict,
                        state,
                        alarms,
                        quota,
                        requestTimeout(),
                        hashing,
                        Ticker.SYSTEM);
        if (configured.autoDisarm()) {
            AutoDisarmer disarm =
                    new AutoDisarmer(
                            member, ownAlarms, quota, maintenance::defragment, Ticker.SYSTEM);
            tasks.schedule(SIZE_CHECK, disarm::run);
        }
        checkHashes(members, maintenance.compactions(), ownAlarms, tasks);
        return new ClientPort.MaintenanceServices(
                maintenance,
                alarms,
                quota,
                new SnapshotArchives(
                        state,
                        state,
                        RocksBackend::open,
                        ServiceFactory::database,
                        backupDirectory()));
    }

    private void checkHashes(
            Members members, CompactionHashes compactions, Alarms alarms, PeriodicTasks tasks) {
        MemberSettings.HashChecks periods = settings.member().maintenance().hashChecks();
        var hashes =
                new MemberHashes(state, compactions, node.readIndex(), node.peerCalls(), hashing);
        var check = new CorruptionCheck(node.leadership(), members::ids, hashes, alarms);
        if (periods.initial()) {
            long self = settings.member().id();
            initialCheck =
                    Optional.of(
                            new InitialCorruptionCheck(
                                    self, hashes, requestTimeout(), Ticker.SYSTEM));
        }
        Runnable current =
                periods.onlyAfterWrites()
                        ? () -> check.checkIfChanged(state.position().revision())
                        : check::checkCurrent;
        periods.current().ifPresent(period -> tasks.schedule(period, current));
        if (periods.compaction().isPresent()) {
            compactions.recordAll();
            tasks.schedule(periods.compaction().get(), check::checkCompaction);
        }
    }

    private static SnapshotArchives.Content database(Reader rows) {
        BoltWriter database = EtcdExport.of(rows);
        return new SnapshotArchives.Content(database.sizeBytes(), database::writeTo);
    }

    private Path backupDirectory() {
        return settings.member().dataDirectory().toAbsolutePath().normalize().resolve("backups");
    }

    private UsersAndRoles.Secrets secrets(Optional<JwtTokenProvider> signed) {
        int cost = settings.member().authentication().bcryptCost();
        return new UsersAndRoles.Secrets(
                new Passwords(cost, random),
                random,
                new BoundedExecutor(threads.passwords),
                signed);
    }

    /// As etcd's `ReqTimeout`: 5 s for queues and disks, and two election timeouts for an election.
    private Duration requestTimeout() {
        return Duration.ofSeconds(5).plus(settings.cluster().electionTimeout().multipliedBy(2));
    }
}
