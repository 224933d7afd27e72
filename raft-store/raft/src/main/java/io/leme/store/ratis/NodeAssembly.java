package io.leme.store.ratis;

import io.leme.store.base.DelayedExecutor;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.CommittedLog;
import io.leme.store.consensus.FatalErrorHandler;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.ReplicatedState;
import io.leme.store.consensus.Voter;
import io.leme.store.consensus.groupcommit.LeaderGroupCommit;
import io.leme.store.consensus.groupcommit.SchedulingRule;
import io.leme.store.ratis.append.EntryRoute;
import io.leme.store.ratis.append.LargeEntryCheck;
import io.leme.store.ratis.append.LocalAppend;
import io.leme.store.ratis.append.NetworkDelay;
import io.leme.store.ratis.append.RatisLog;
import io.leme.store.ratis.checkpoint.CheckpointFetch;
import io.leme.store.ratis.checkpoint.CheckpointSender;
import io.leme.store.ratis.checkpoint.RepairSource;
import io.leme.store.ratis.config.RatisProperties;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Retention;
import io.leme.store.ratis.health.HealthExchange;
import io.leme.store.ratis.health.HealthMonitor;
import io.leme.store.ratis.health.Stalls;
import io.leme.store.ratis.health.SyncTimes;
import io.leme.store.ratis.leadership.ElectionTimeout;
import io.leme.store.ratis.leadership.FollowerObserver;
import io.leme.store.ratis.leadership.LeadershipConfirmation;
import io.leme.store.ratis.leadership.LeadershipHandover;
import io.leme.store.ratis.leadership.PeerActivity;
import io.leme.store.ratis.leadership.QuorumWatchdog;
import io.leme.store.ratis.leadership.RaftClock;
import io.leme.store.ratis.leadership.RatisLeadership;
import io.leme.store.ratis.leadership.RoundTrips;
import io.leme.store.ratis.leadership.SchedulingDelay;
import io.leme.store.ratis.leadership.SickLeader;
import io.leme.store.ratis.log.AppliedMarker;
import io.leme.store.ratis.log.HistoryMarker;
import io.leme.store.ratis.log.LogInspection;
import io.leme.store.ratis.log.LogTail;
import io.leme.store.ratis.log.LogVerification;
import io.leme.store.ratis.log.SegmentEviction;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerService;
import io.leme.store.ratis.peer.PeerTraffic;
import io.leme.store.ratis.peer.RatisPeerCalls;
import io.leme.store.ratis.read.AppliedIndex;
import io.leme.store.ratis.read.RatisReadIndex;
import io.leme.store.ratis.replication.InlineLogAppender;
import io.leme.store.ratis.replication.LineageGuard;
import io.leme.store.ratis.replication.StickySignal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.EntrySizeLimits;
import org.apache.ratis.server.impl.UnsyncedLog;
import org.apache.ratis.server.raftlog.segmented.LogTasks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The parts of a [RatisNode], created bottom-up and connected where two need each other.
final class NodeAssembly {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAssembly.class);

    private static final long MAX_TICK_MILLIS = 100;
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(7);

    /// Periodic checks run this often within an election timeout.
    private static final int TICKS_PER_ELECTION_TIMEOUT = 10;

    final RatisServer server;
    final PeerChannels channels;
    final PeerService service;
    final RatisLeadership leadership;
    final RatisLog log;
    final RatisReadIndex readIndex;
    final RatisMembership membership;
    final RatisVoter voter;
    final RatisPeerCalls peerCalls;
    final StartupReplay replay;
    final StateMachineBridge bridge;
    final HealthMonitor health;
    final IdlePace pace;
    final List<LongConsumer> syncRecorders = new CopyOnWriteArrayList<>();

    volatile BooleanSupplier needsCommitsAtOnce = () -> true;

    private final RatisSettings settings;
    private final RaftThreads threads;
    private final Supervisor supervisor;
    private final Ticker ticker;
    private final RaftClock clock;
    private final ElectionTimeout timeout;
    private final LeadershipConfirmation confirmation;
    private final FollowerObserver observer;
    private final AppliedIndex applied;
    private final AppliedMarker marker;
    private final CheckpointFetch checkpoints;
    private final CheckpointSender copies;
    private final LeadershipHandover handover;
    private final NetworkDelay network;
    private final QuorumWatchdog quorum;
    private final SickLeader sickLeader;
    private final SchedulingDelay scheduling;
    private final PeerActivity activity;
    private final EntrySizeLimits entrySizes;

    NodeAssembly(
            RatisSettings settings,
            ReplicatedState state,
            FatalErrorHandler halt,
            Retention retention,
            RaftThreads threads,
            Ticker ticker,
            Ticker electionTicker)
            throws IOException {
        this.ticker = ticker;
        this.settings = settings;
        this.threads = threads;
        HistoryMarker history = HistoryMarker.open(settings, state.applied());
        PeerTraffic traffic = new PeerTraffic();
        Duration electionTimeout = Duration.ofMillis(settings.timing().electionMillis());
        clock = new RaftClock(electionTicker, tickLength(), this::afterReading);
        timeout = new ElectionTimeout(ticker, electionTimeout);
        pace = new IdlePace(ticker, idlePeriod(), this::isAtRest, this::leadsAlone);

        channels = new PeerChannels(settings, threads.calling(), traffic, state::lineage);

        service = new PeerService(settings.cluster(), channels.demand());
        peerCalls = new RatisPeerCalls(service, channels);
        confirmation = new LeadershipConfirmation(threads.completions(), threads.timer());
        observer = newObserver(traffic, electionTimeout);
        applied = new AppliedIndex(state.applied(), threads.completions());
        marker = AppliedMarker.open(settings.directory());
        replay = new StartupReplay(marker, threads.completions());
        var lineage = new LineageGuard(state::lineage, replay::isDone);
        supervisor = new Supervisor("raft-" + Long.toHexString(settings.self()), halt);
        var eviction = new SegmentEviction(settings.segments(), ticker);
        var directory = new DirectorySync(settings, marker, supervisor, eviction::start);

        checkpoints = new CheckpointFetch(channels, settings.incoming(), ticker);
        copies = new CheckpointSender(state, settings.outgoing(), threads.slow(), ticker);
        service.serveCheckpoints(copies);
        bridge = newBridge(state, directory, retention);
        server = newServer(retention, lineage);
        bridge.connect(server.division(), checkpoints);
        voter = new RatisVoter(history, server.division());
        membership = new RatisMembership(server, bridge, channels, observer, threads.completions());
        entrySizes = new EntrySizeLimits(server.division());
        LogTasks.install(server.division(), directory, entrySizes::beforeWrite);
        if (settings.fsync()) {
            RatisMetrics.ofThisProcess().measureSyncs(name(), ticker, syncRecorders);
        } else {
            bridge.beforeLogFlush(new UnsyncedLog(server.division()));
        }
        handover =
                new LeadershipHandover(
                        server.division(), observer, electionTimeout, this::isHealthy);
        leadership =
                new RatisLeadership(
                        settings.self(), server.division(), observer, applied::index, handover);
        activity = new PeerActivity(traffic, observer, leadership, ticker, electionTimeout);
        network = newNetworkDelay();
        readIndex = newReadIndex();
        log = newLog();
        quorum = new QuorumWatchdog(server.division(), observer, clock, timeout);
        scheduling = new SchedulingDelay(tickLength(), ticker.nanos());
        health = newHealthMonitor(electionTimeout, electionTicker);
        health.watchLineage(() -> lineage.hasDiverged(server.division().getInfo().isLeader()));
        sickLeader = new SickLeader(leadership, health::verdict, quorum, clock, timeout);
    }

    LogVerification newVerification() {
        return new LogVerification(
                settings.segments(),
                () -> {
                    long first = server.division().getRaftLog().getStartIndex();
                    return first < 0 ? Long.MAX_VALUE : Math.max(first, bridge.replacedIndex() + 1);
                },
                applied::index);
    }

    RatisCommittedLog committedLog() {
        return new RatisCommittedLog(settings.segments(), bridge);
    }

    private HealthMonitor newHealthMonitor(Duration electionTimeout, Ticker electionTicker) {
        var exchange = new HealthExchange(leadership, membership, voter, channels, clock, timeout);
        service.serve(HealthExchange.KIND, exchange::answer);
        var syncs = new SyncTimes(settings, ticker);
        syncRecorders.add(syncs::record);
        return new HealthMonitor(
                electionTimeout, exchange, syncs, applied::index, scheduling, electionTicker);
    }

    private RatisServer newServer(Retention retention, LineageGuard lineage) throws IOException {
        return RatisServer.build(
                settings,
                RatisProperties.of(
                        settings, retention, LogInspection.entryBound(settings.segments())),
                bridge,
                observer,
                new RatisServer.Transport(service, threads.serving(), channels, lineage),
                supervisor);
    }

    private StateMachineBridge newBridge(
            ReplicatedState state, DirectorySync directory, Retention retention) {
        return new StateMachineBridge(
                state, supervisor, directory, new LogEvents(), threads.slow(), retention, copies);
    }

    private RatisReadIndex newReadIndex() {
        return new RatisReadIndex(
                leadership,
                confirmation,
                observer,
                applied,
                channels,
                threads.timer(),
                threads.completions(),
                ticker);
    }

    private NetworkDelay newNetworkDelay() {
        return new NetworkDelay(
                ticker,
                new EntryRoute(leadership, membership, server.followerCommit()),
                member -> channels.call(member, LargeEntryCheck.KIND, new byte[0], PROBE_TIMEOUT));
    }

    private RatisLog newLog() {
        var own =
                new LeaderGroupCommit.Log(
                        new LocalAppend(server.division())::append,
                        RatisLog.USUAL_ENVELOPE_BYTES,
                        network::nanos);
        var batcher =
                new LeaderGroupCommit(
                        own,
                        EnumSet.allOf(SchedulingRule.class),
                        ticker,
                        DelayedExecutor.on(threads.timer()));
        syncRecorders.add(batcher::synced);
        var large = new LargeEntryCheck(settings.maxEntryBytes(), membership, channels, ticker);
        var transport = new RatisLog.Transport(batcher, channels, large, network);
        return new RatisLog(leadership, transport, readIndex, threads.timer(), ticker);
    }

    /// A single member has no messages to read, and no need to wake a thread for that.
    private void afterReading(Runnable task) {
        if (memberCount() == 1) {
            task.run();
        } else {
            threads.afterReading(task);
        }
    }

    /// The others could not judge the lineage of a member that still replays its log.
    private boolean mayStand() {
        return health.verdict().mayStand() && (replay.isDone() || memberCount() == 1);
    }

    private boolean isHealthy(long member) {
        return health.isHealthy(member);
    }

    private boolean isAtRest() {
        return leadership.leader().isPresent()
                && health.isCalm()
                && server.division().getRaftLog().getLastCommittedIndex() <= applied.index();
    }

    private boolean leadsAlone() {
        return memberCount() == 1 && leadership.isLeader();
    }

    private int memberCount() {
        RaftConfiguration configuration = server.division().getRaftConf();
        return configuration.getCurrentPeers().size()
                + configuration.getCurrentPeers(RaftPeerRole.LISTENER).size();
    }

    private FollowerObserver newObserver(PeerTraffic traffic, Duration silence) {
        int heartbeatMillis = settings.timing().heartbeatMillis();
        return new FollowerObserver(
                new InlineLogAppender.Pace(ticker, heartbeatMillis, pace::pauseOfHeartbeats),
                clock,
                confirmation,
                new RoundTrips(traffic, ticker, silence),
                channels);
    }

    void start() throws IOException {
        leadership.addListener(channels);
        service.serveInPlace(RatisLog.FORWARD, log::forwarded);
        service.serve(LargeEntryCheck.KIND, LargeEntryCheck::answer);
        service.serve(RatisReadIndex.READ_INDEX, readIndex::answer);
        service.onCommit(server::committed);
        service.onFlush(server.followerCommit()::leaderFlushed);
        server.installElectionTimers(clock, timeout, voter, this::mayStand);
        server.start(observer, marker, new StickySignal("apply", ticker, pace::pause));
        confirmation.connect(server.division(), observer);
        replay.start(server.division(), applied::index);
        service.serve(
                RepairSource.KIND, call -> RepairSource.answer(call, readIndex, server.division()));
        supervisor.every(this::scheduleTick, this::checkLeadership);
        supervisor.every(
                run -> pace.schedule(threads.timer(), tickLength(), run), this::checkCallers);
        List<Executor> watched = List.of(threads.ticks(), threads.timer(), this::afterReading);
        health.watch(Stalls.of(server.division(), applied::index, watched, threads.completions()));
        health.onVerdict(sickLeader::judged);
        supervisor.every(
                run -> pace.schedule(threads.health(), health.round(), run), health::check);
    }

    /// The reverse of [#start]. The leadership is transferred while everything still runs.
    void close() throws IOException {
        server.closing();
        handover.transferBeforeStop();
        readIndex.close();
        server.close();
        RatisMetrics.ofThisProcess().closed(name());
        channels.close();
        threads.close();
    }

    /// Ratis' name of this member.
    private String name() {
        return server.division().getMemberId().toString();
    }

    private Duration tickLength() {
        long millis = settings.timing().electionMillis() / TICKS_PER_ELECTION_TIMEOUT;
        return Duration.ofMillis(Math.clamp(millis, 1, MAX_TICK_MILLIS));
    }

    /// The period of an idle member with peers. It is at most two ticks, because [RaftClock] counts
    /// no more of a pause. It is at most two heartbeat intervals, because [LeadershipHandover]
    /// skips a follower that has been silent for five.
    private Duration idlePeriod() {
        long heartbeatMillis = settings.timing().heartbeatMillis();
        return Duration.ofMillis(2 * Math.min(heartbeatMillis, tickLength().toMillis()));
    }

    private void scheduleTick(Runnable tick) {
        scheduling.expect(pace.schedule(threads.ticks(), tickLength(), tick));
    }

    private void checkLeadership() {
        clock.tick();
        scheduling.tick(ticker.nanos());
        timeout.allowFor(scheduling);
        timeout.check();
        server.check();
        server.learnerTimeout().check(clock.nanos());
        quorum.check();
        sickLeader.check();
    }

    private void checkCallers() {
        channels.check();
        channels.demand().check(needsCommitsAtOnce.getAsBoolean());
        leadership.refresh();
        readIndex.expire();
        activity.check();
        network.check();
        checkpoints.check();
        if (copies.check(membership::acknowledged)) {
            server.purge();
        }
    }

    private final class LogEvents implements StateMachineBridge.Events {
        @Override
        public void appending(int bytes) {
            entrySizes.admit(bytes);
        }

        @Override
        public void applied(LogPosition position) {
            replay.mark(position);
            applied.moveTo(position);
            replay.endIfReached(position.index());
            observer.sendCommitIndex();
            pace.wake();
        }

        @Override
        public void leadershipChanged() {
            try {
                threads.timer().execute(leadership::refresh);
            } catch (RejectedExecutionException e) {
                LOG.debug("closing: a leader change is not reported");
            }
        }

        @Override
        public void purgeable() {
            server.purge();
        }

        @Override
        public void deposed() {
            observer.endTerm();
            leadershipChanged();
        }
    }

    /// The [Voter] of a [HistoryMarker].
    record RatisVoter(HistoryMarker marker, RaftServer.Division division) implements Voter {
        @Override
        public History history() {
            return marker.history();
        }

        @Override
        public void neverRan() {
            marker.change(History.UNKNOWN, History.INTACT);
        }

        @Override
        public void ranBefore() {
            marker.change(History.UNKNOWN, History.LOST);
        }

        @Override
        public void refilled() {
            marker.change(History.LOST, History.INTACT);
        }

        @Override
        public String describe() {
            RaftPeerRole role = division.getInfo().getCurrentRole();
            long last = division.getRaftLog().getNextIndex() - 1;
            return "%s in term %d, %s%s"
                    .formatted(
                            role == RaftPeerRole.LISTENER
                                    ? "learner"
                                    : role.name().toLowerCase(Locale.ROOT),
                            division.getInfo().getCurrentTerm(),
                            last < 0 ? "empty log" : "log up to entry " + last,
                            switch (history()) {
                                case UNKNOWN ->
                                        ", withholds its vote until a quorum says that it is new";
                                case LOST -> ", withholds its vote until a leader has refilled it";
                                case INTACT -> "";
                            });
        }
    }

    /// [CommittedLog] on the files of Ratis.
    static final class RatisCommittedLog implements CommittedLog {
        private final LogTail tail;
        private final StateMachineBridge bridge;

        RatisCommittedLog(Path segments, StateMachineBridge bridge) {
            this.tail = new LogTail(segments);
            this.bridge = bridge;
        }

        @Override
        public List<CommittedEntry> read(long first, long last, int maxBytes) throws IOException {
            // Files from before a checkpoint are deleted in the background, and may hold entries
            // that were never committed.
            return first <= bridge.replacedIndex() ? List.of() : tail.read(first, last, maxBytes);
        }

        @Override
        public void keepAfter(long index) {
            bridge.keepAfter(index);
        }
    }
}
