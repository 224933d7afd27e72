package org.apache.ratis.server.impl;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.RaftServer;

/// Begins and ends the leadership of a test's member without waiting for a timeout.
///
/// In Ratis' package, because only its package may do so.
public final class Campaign {
    private Campaign() {}

    /// Does nothing for a member that stands or leads already.
    public static void begin(RaftServer.Division division) {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            if (server.getInfo().isFollower()) {
                server.changeToCandidate(true);
            }
        }
    }

    /// Has a leader follow, without a handover. Does nothing for other members.
    public static void resign(RaftServer.Division division) {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            if (server.getInfo().isAlive() && server.getInfo().isLeader()) {
                try {
                    var _ =
                            server.changeToFollowerAndPersistMetadata(
                                    server.getInfo().getCurrentTerm(), false, "test");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    /// The election timer of a follower. Ratis starts a new timer whenever a member becomes a
    /// follower.
    public static Optional<Thread> timer(RaftServer.Division division) {
        return ((RaftServerImpl) division).getRole().getFollowerState().map(Thread.class::cast);
    }

    /// Has the election timer of a follower look at its clock, which was moved.
    public static void wakeTimer(RaftServer.Division division) {
        timer(division).ifPresent(LockSupport::unpark);
    }
}
