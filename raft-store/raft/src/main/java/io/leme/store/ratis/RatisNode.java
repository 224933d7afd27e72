package io.leme.store.ratis;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.CommittedLog;
import io.leme.store.consensus.EntryLog;
import io.leme.store.consensus.FatalErrorHandler;
import io.leme.store.consensus.Health;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.LogSpace;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.PeerEndpoint;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.consensus.ReplicatedState;
import io.leme.store.consensus.Voter;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Retention;
import io.leme.store.ratis.log.LogDirectoryOwner;
import io.leme.store.ratis.log.LogInspection;
import io.leme.store.ratis.log.LogVerification;
import io.leme.store.ratis.peer.PeerTraffic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.RatisInternals;

/// The replicated log of one member, running. It drives a [ReplicatedState], which is opened before
/// the log and closed after it.
public final class RatisNode implements AutoCloseable {
    private final NodeAssembly assembly;

    private RatisNode(NodeAssembly assembly) {
        this.assembly = assembly;
    }

    /// Opens the log and joins the cluster. Returns before a leader is known.
    ///
    /// @param state open, and driven by nobody else
    /// @param halt called when this member can no longer be trusted
    /// @param ticker for deadlines, pacing and metrics
    /// @param electionTicker for election timeouts: while it stands still, no follower stands for
    ///   election and no leader gives up
    /// @throws UnusableLogException when the directory is another member's or the log is damaged
    public static RatisNode open(
            RatisSettings settings,
            ReplicatedState state,
            FatalErrorHandler halt,
            Retention retention,
            Ticker ticker,
            Ticker electionTicker)
            throws IOException {
        RatisInternals.check();
        LogDirectoryOwner.claim(settings, state.applied());
        new LogInspection(settings, state.durable()).run();
        RaftThreads threads =
                RaftThreads.start(
                        Long.toHexString(settings.self()),
                        Duration.ofMillis(settings.timing().electionMillis()));
        RatisNode node;
        try {
            node =
                    new RatisNode(
                            new NodeAssembly(
                                    settings,
                                    state,
                                    halt,
                                    retention,
                                    threads,
                                    ticker,
                                    electionTicker));
        } catch (IOException | RuntimeException e) {
            threads.close();
            throw e;
        }
        try {
            node.assembly.start();
            return node;
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    /// Creates the empty log of a member whose state came from elsewhere. It will begin after the
    /// state.
    public static void createEmpty(RatisSettings settings) throws IOException {
        LogDirectoryOwner.claim(settings, LogPosition.NONE);
    }

    /// Completes when the entries that were applied before the last stop are applied again. That
    /// needs no leader.
    public CompletableFuture<Void> replayed() {
        return assembly.replay.done();
    }

    public EntryLog entryLog() {
        return assembly.log;
    }

    public ReadIndex readIndex() {
        return assembly.readIndex;
    }

    public LeaderView leadership() {
        return assembly.leadership;
    }

    public PeerCalls peerCalls() {
        return assembly.peerCalls;
    }

    /// As [PeerCalls#call], of whichever member of this cluster is at `endpoint`.
    public CompletableFuture<byte[]> callAt(
            PeerEndpoint endpoint, byte kind, byte[] payload, Duration timeout) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return assembly.channels.callAt(endpoint, kind, payload, timeout);
                    } catch (IOException silent) {
                        throw new CompletionException(silent);
                    }
                },
                Thread::startVirtualThread);
    }

    public Membership membership() {
        return assembly.membership;
    }

    /// Refuses the proposals, read indexes and checkpoints that these members ask for. The test
    /// runs on the event loop for each call.
    public void refuse(LongPredicate removedMembers) {
        assembly.service.refuse(removedMembers);
    }

    public Voter voter() {
        return assembly.voter;
    }

    /// A new reader of the entries that this member has applied.
    public CommittedLog committedLog() {
        return assembly.committedLog();
    }

    /// A new checker of the files of this log.
    public LogVerification verification() {
        return assembly.newVerification();
    }

    public LogSpace space() {
        return assembly.bridge;
    }

    /// Calls `recorder` with the nanoseconds of each sync of the log to disk, on the thread that
    /// writes the log: it must be quick.
    public void onSync(LongConsumer recorder) {
        assembly.syncRecorders.add(recorder);
    }

    /// While the condition is false and no caller waits, the leader may delay its commit notices to
    /// this member. It has to be true while there are watchers, or permissions to enforce.
    public void needsCommitsAtOnce(BooleanSupplier condition) {
        assembly.needsCommitsAtOnce = condition;
    }

    public PeerTraffic peerStats() {
        return assembly.channels.traffic();
    }

    public IdlePace pace() {
        return assembly.pace;
    }

    public Health health() {
        return assembly.health;
    }

    /// The addresses of the peer port, with the ports that were chosen for port 0.
    public List<Address> peerListeners() {
        return assembly.server.listeners();
    }

    /// Ratis' part of this member.
    RaftServer.Division division() {
        return assembly.server.division();
    }

    /// Whether this member commits entries by itself in the present term, as a follower.
    boolean commitsAsFollower() {
        return assembly.server.followerCommit().isUsedIn(leadership().term());
    }

    /// Transfers the leadership and stops. Entries and reads in flight fail; the state may be
    /// closed next.
    @Override
    public void close() throws IOException {
        assembly.close();
    }
}
