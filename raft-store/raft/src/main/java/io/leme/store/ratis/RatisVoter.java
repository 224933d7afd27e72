package io.leme.store.ratis;

import io.leme.store.consensus.Voter;
import io.leme.store.ratis.log.HistoryMarker;
import java.util.Locale;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;

/// The [Voter] of a [HistoryMarker].
final class RatisVoter implements Voter {
    private final HistoryMarker marker;
    private final RaftServer.Division division;

    RatisVoter(HistoryMarker marker, RaftServer.Division division) {
        this.marker = marker;
        this.division = division;
    }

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
