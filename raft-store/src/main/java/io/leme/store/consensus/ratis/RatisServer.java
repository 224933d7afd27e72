package io.leme.store.consensus.ratis;

import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.Voter;
import io.leme.store.consensus.ratis.config.PeerIds;
import io.leme.store.consensus.ratis.config.RatisSettings;
import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import io.leme.store.consensus.ratis.config.RatisSettings.Member;
import io.leme.store.consensus.ratis.config.RatisSettings.PeerTls;
import io.leme.store.consensus.ratis.leadership.ElectionTimeout;
import io.leme.store.consensus.ratis.leadership.FollowerObserver;
import io.leme.store.consensus.ratis.leadership.ObservedRpcType;
import io.leme.store.consensus.ratis.leadership.RaftClock;
import io.leme.store.consensus.ratis.log.FormerMembers;
import io.leme.store.consensus.ratis.patch.FollowerCommit;
import io.leme.store.consensus.ratis.patch.InlineAcknowledgements;
import io.leme.store.consensus.ratis.peer.PeerPort;
import io.leme.store.consensus.ratis.peer.PeerService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.CacheEviction;
import org.apache.ratis.server.impl.CommitIndex;
import org.apache.ratis.server.impl.ElectionTimers;
import org.apache.ratis.server.impl.FlushListener;
import org.apache.ratis.server.impl.InlineReplyExecutor;
import org.apache.ratis.server.impl.PauseMonitor;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.server.impl.StickySignal;
import org.apache.ratis.server.impl.TransferControl;
import org.apache.ratis.server.impl.UnsyncedLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;

/// Ratis' server with its one group: built, patched, started, checked and closed.
final class RatisServer implements AutoCloseable {
    private static final Duration PURGE_TIMEOUT = Duration.ofSeconds(10);

    /// The copy of gRPC inside Ratis logs here, to standard error. Referenced, because a logger
    /// without a reference is collected and loses its level.
    private static final java.util.logging.Logger SHADED_GRPC =
            java.util.logging.Logger.getLogger("org.apache.ratis.thirdparty");

    private final RaftServer server;
    private final RaftServer.Division division;
    private final Supervisor supervisor;
    private final PeerPort port;
    private volatile boolean started;

    private RatisServer(
            RaftServer server, RaftServer.Division division, Supervisor supervisor, PeerPort port) {
        this.server = server;
        this.division = division;
        this.supervisor = supervisor;
        this.port = port;
    }

    static RatisServer build(
            RatisSettings settings,
            RaftProperties properties,
            StateMachineBridge bridge,
            FollowerObserver observer,
            PeerService service,
            Supervisor supervisor)
            throws IOException {
        RatisInternals.check();
        // Ratis would end the process when it cannot bind its port, without saying why.
        ExitUtils.disableSystemExit();
        SHADED_GRPC.setLevel(java.util.logging.Level.SEVERE);
        InlineAcknowledgements.install();
        PeerPort port = new PeerPort(service.definition(), settings, service.traffic());
        port.refuse(FormerMembers.read(settings.directory()));
        Parameters parameters = new Parameters();
        ObservedRpcType.install(observer, properties, parameters);
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, port);
        settings.tls()
                .map(RatisServer::tls)
                .ifPresent(tls -> GrpcConfigKeys.Server.setTlsConf(parameters, tls));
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
        port.connect(division);
        return new RatisServer(server, division, supervisor, port);
    }

    RaftServer.Division division() {
        return division;
    }

    List<Address> listeners() {
        return port.addresses();
    }

    void start(
            RatisSettings settings,
            FollowerObserver observer,
            RaftClock clock,
            ElectionTimeout timeout,
            Voter voter)
            throws IOException {
        try {
            InlineReplyExecutor.install(division);
            PauseMonitor.logOnly(server);
            TransferControl.disableTimeouts(division);
            ElectionTimers.install(
                    division,
                    clock::nanos,
                    timeout::silenceEnded,
                    () -> TimeUnit.NANOSECONDS.toMillis(timeout.nanos()),
                    () -> voter.history() == Voter.History.INTACT);
            RatisMetrics.ofThisProcess()
                    .syncs(division.getMemberId().toString())
                    .replaceSyncs(settings.fsync() ? null : new UnsyncedLog(division));
            server.start();
            started = true;
            StickySignal.installForApply(division);
            FlushListener.install(division, () -> observer.flushed(division));
        } catch (ExitUtils.ExitException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            String addresses =
                    settings.listeners().addresses().stream()
                            .map(Address::toString)
                            .collect(Collectors.joining(", "));
            throw new IOException(
                    "cannot listen for peers on " + addresses + ": " + rootMessage(cause), e);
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

    boolean isClosing() {
        return supervisor.isClosing();
    }

    /// Deletes the entries from the log that the state machine no longer needs. Ratis does so after
    /// a snapshot, which here only asks for the durable position.
    void purge() {
        SnapshotManagementRequest request =
                SnapshotManagementRequest.newCreate(
                        ClientId.randomId(),
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        1,
                        PURGE_TIMEOUT.toMillis(),
                        1);
        var _ = server.snapshotManagementAsync(request);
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
        if (started) {
            CacheEviction.stop(division);
        }
        server.close();
        port.close();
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

    /// Ratis connects to peers with BoringSSL, which does not take Ed25519 certificates.
    private static GrpcTlsConfig tls(PeerTls tls) {
        GrpcTlsConfig.Builder config =
                GrpcTlsConfig.newBuilder()
                        .setKeyManager(tls.keys())
                        .setTrustManager(tls.trust())
                        .setMutualTls(true);
        boolean edwards =
                tls.keys().getClientAliases("EdDSA", null).length > 0
                        || tls.keys().getServerAliases("EdDSA", null).length > 0;
        return (edwards ? config.setSslProvider(SslProvider.JDK) : config).build();
    }

    private static String rootMessage(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }
}
