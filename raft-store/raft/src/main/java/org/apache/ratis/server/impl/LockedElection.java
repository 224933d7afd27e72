package org.apache.ratis.server.impl;

import java.io.IOException;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.impl.LeaderElection.ConfAndTerm;
import org.apache.ratis.server.impl.LeaderElection.Phase;
import org.apache.ratis.server.impl.LeaderElection.ResultAndTerm;
import org.apache.ratis.server.impl.LeaderElection.ServerInterface;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.TimeDuration;

/// An election that changes the term, the vote and the role only under the server's lock, and only
/// until the member has stopped being a candidate.
///
/// The election of Ratis locks its adapter of the server, and not the server. So it begins a term
/// and votes for itself while the member votes for another. Both then write the same temporary
/// file, so that one write fails, or the older term and vote are saved last.
///
/// A candidate of Ratis also answers another candidate, or a leader, only when the thread of its
/// own election has ended. That thread may wait a whole election timeout for the vote of a dead
/// member. Here nobody has to wait for it.
///
/// Test: `LockedElectionTest`.
final class LockedElection implements ServerInterface {
    private final RaftServerImpl server;
    private final ServerInterface unlocked;
    private final LeaderElection election;
    private volatile boolean stopped;

    /// Called under the server's lock.
    ///
    /// @param force whether to skip the pre-vote
    LockedElection(RaftServerImpl server, boolean force) {
        this.server = server;
        this.unlocked = ServerInterface.get(server);
        this.election = LeaderElection.newInstance(this, force);
    }

    void start() {
        election.start();
    }

    /// The thread may go on waiting for votes, but changes nothing any more.
    void stop() {
        var _ = election.shutdown();
        stopped = true;
    }

    /// @throws IOException also after [#stop], which the election then ignores
    @Override
    public ConfAndTerm initElection(Phase phase) throws IOException {
        synchronized (server) {
            if (stopped) {
                throw new IOException("this member is no longer a candidate");
            }
            return unlocked.initElection(phase);
        }
    }

    /// The member may be a candidate of a later term by now, whose votes it does not have.
    @Override
    public void changeToLeader() {
        synchronized (server) {
            if (!stopped) {
                unlocked.changeToLeader();
            }
        }
    }

    @Override
    public RaftGroupMemberId getMemberId() {
        return unlocked.getMemberId();
    }

    @Override
    public boolean isAlive() {
        return unlocked.isAlive();
    }

    @Override
    public boolean isCandidate() {
        return unlocked.isCandidate();
    }

    @Override
    public long getCurrentTerm() {
        return unlocked.getCurrentTerm();
    }

    @Override
    public long getLastCommittedIndex() {
        return unlocked.getLastCommittedIndex();
    }

    @Override
    public TermIndex getLastEntry() {
        return unlocked.getLastEntry();
    }

    @Override
    public boolean isPreVoteEnabled() {
        return unlocked.isPreVoteEnabled();
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return unlocked.requestVote(request);
    }

    @Override
    public void rejected(long term, ResultAndTerm result) throws IOException {
        synchronized (server) {
            if (!stopped) {
                unlocked.rejected(term, result);
            }
        }
    }

    @Override
    public void shutdown() {
        unlocked.shutdown();
    }

    @Override
    public Timekeeper getLeaderElectionTimer() {
        return unlocked.getLeaderElectionTimer();
    }

    @Override
    public void onNewLeaderElectionCompletion() {
        unlocked.onNewLeaderElectionCompletion();
    }

    @Override
    public TimeDuration getRandomElectionTimeout() {
        return unlocked.getRandomElectionTimeout();
    }

    @Override
    public ThreadGroup getThreadGroup() {
        return unlocked.getThreadGroup();
    }
}
