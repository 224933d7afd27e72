package io.leme.store.ratis;

import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.Voter;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.leadership.ElectionTimeout;
import io.leme.store.ratis.leadership.FollowerObserver;
import io.leme.store.ratis.leadership.ObservedRpcType;
import io.leme.store.ratis.leadership.RaftClock;
import io.leme.store.ratis.log.AppliedMarker;
import io.leme.store.ratis.log.FormerMembers;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerPort;
import io.leme.store.ratis.peer.PeerRpc;
import io.leme.store.ratis.peer.PeerService;
import io.leme.store.ratis.replication.FollowerCommit;
import io.leme.store.ratis.replication.LineageGuard;
import io.leme.store.ratis.replication.StickySignal;
import io.leme.store.ratis.transport.PeerEventLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ApplyThread;
import org.apache.ratis.server.impl.CacheEviction;
import org.apache.ratis.server.impl.ClientCaches;
import org.apache.ratis.server.impl.CommitIndex;
import org.apache.ratis.server.impl.ConfigurationWrites;
import org.apache.ratis.server.impl.ElectionTimers;
import org.apache.ratis.server.impl.FlushListener;
import org.apache.ratis.server.impl.IdlePurge;
import org.apache.ratis.server.impl.InlineReplyExecutor;
import org.apache.ratis.server.impl.LearnerTimeout;
import org.apache.ratis.server.impl.LogWorkerShutdown;
import org.apache.ratis.server.impl.PauseMonitor;
import org.apache.ratis.server.impl.TransferControl;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;

/// Ratis' server with its one group: built, patched, started, checked and closed.
final class RatisServer implements AutoCloseable {
    private final RaftServer server;
    private final RaftServer.Division division;
    private final Supervisor supervisor;
    private final PeerPort port;
    private final LearnerTimeout learnerTimeout;
    private volatile boolean started;

    private RatisServer(
            RaftServer server, RaftServer.Division division, Supervisor supervisor, PeerPort port) {
        this.server = server;
        this.division = division;
        this.supervisor = supervisor;
        this.port = port;
        learnerTimeout = new LearnerTimeout(division);
    }

    /// The two sides of the calls between members.
    record Transport(
            PeerService service,
            PeerEventLoop serving,
            PeerChannels channels,
            LineageGuard lineage) {}

    static RatisServer build(
            RatisSettings settings,
            RaftProperties properties,
            StateMachineBridge bridge,
            FollowerObserver observer,
            Transport transport,
            Supervisor supervisor)
            throws IOException {
        keepProcess();
        PeerPort port =
                new PeerPort(
                        settings, transport.service(), transport.serving(), transport.channels());
        Duration callTimeout = Duration.ofMillis(2L * settings.timing().electionMillis());
        Parameters parameters = new Parameters();
        ObservedRpcType.install(
                observer,
                type -> new PeerRpc(type, transport.channels(), callTimeout),
                properties,
                parameters);
        Set<Long> former = FormerMembers.read(settings.directory());
        RaftGroup group =
                RaftGroup.valueOf(
                        PeerIds.group(settings.cluster()),
                        // A joining member has no configuration until the leader sends one.
                        settings.joining()
                                ? List.of()
                                : settings.members().stream().map(RatisServer::peer).toList());
        RaftServer server =
                RaftServer.newBuilder()
                        .setServerId(PeerIds.peer(settings.self()))
                        .setGroup(group)
                        .setStateMachineRegistry(ignored -> bridge)
                        .setProperties(properties)
                        .setParameters(parameters)
                        .setOption(RaftStorage.StartupOption.RECOVER)
                        .setThreadGroup(supervisor)
                        .build();
        RaftServer.Division division = server.getDivision(group.getGroupId());
        var built = new RatisServer(server, division, supervisor, port);
        port.connect(
                division,
                former,
                bridge::origin,
                transport.lineage,
                built.learnerTimeout::leaderHeard);
        return built;
    }

    /// Ratis would end the process over some failures, without saying why. When it is first told
    /// not to, it also takes over the uncaught exceptions of all threads, which nobody would see
    /// then.
    private static synchronized void keepProcess() {
        Thread.UncaughtExceptionHandler own = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(own);
    }

    RaftServer.Division division() {
        return division;
    }

    List<Address> listeners() {
        return port.addresses();
    }

    /// Called before [#start].
    void installElectionTimers(
            RaftClock clock, ElectionTimeout timeout, Voter voter, BooleanSupplier mayStand) {
        ElectionTimers.install(
                division,
                clock::nanos,
                timeout::silenceEnded,
                () -> TimeUnit.NANOSECONDS.toMillis(timeout.nanos()),
                () -> voter.history() == Voter.History.INTACT,
                mayStand);
    }

    void start(FollowerObserver observer, AppliedMarker marker, StickySignal applySignal)
            throws IOException {
        try {
            InlineReplyExecutor.install(division);
            ClientCaches.disable(division);
            ConfigurationWrites.serialize(division);
            PauseMonitor.disable(server);
            TransferControl.disableTimeouts(division);
            server.start();
            started = true;
            ApplyThread.waitWith(division, applySignal);
            FlushListener.install(division, marker::synced, () -> observer.flushed(division));
            LogWorkerShutdown.install(division);
            port.open();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    FollowerCommit followerCommit() {
        return port.followerCommit();
    }

    /// Called when another member reports this entry as committed.
    void committed(LogPosition entry) {
        if (isRunning(division.getInfo().getLifeCycleState())) {
            CommitIndex.advanceIfPresent(division, entry.index(), entry.term());
        }
    }

    /// Ends this member if Ratis has stopped by itself. Called on every tick.
    void check() {
        if (!isRunning(server.getLifeCycleState())
                || !isRunning(division.getInfo().getLifeCycleState())) {
            supervisor.stopped("the log stopped by itself");
        }
    }

    LearnerTimeout learnerTimeout() {
        return learnerTimeout;
    }

    /// Deletes the entries from the log that the state machine no longer needs. Ratis does so after
    /// a snapshot, which here only asks for the durable position.
    void purge() {
        IdlePurge.request(division);
    }

    /// From now on the log may stop by itself; completes when it has.
    CompletableFuture<Void> expectRemoval() {
        return supervisor.expectRemoval();
    }

    /// From now on the end of the log is intended.
    void closing() {
        supervisor.closing();
    }

    @Override
    public void close() throws IOException {
        supervisor.closing();
        // First, because calls of other members use the log.
        port.close();
        if (started) {
            CacheEviction.stop(division);
        }
        server.close();
    }

    private static boolean isRunning(LifeCycle.State state) {
        return state == LifeCycle.State.RUNNING || state == LifeCycle.State.STARTING;
    }

    private static RaftPeer peer(Member member) {
        return RaftPeer.newBuilder()
                .setId(PeerIds.peer(member.id()))
                .setAddress(member.address().toString())
                .build();
    }
}
