package io.leme.store.ratis.leadership;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.peer.PeerTraffic;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;

/// Counts the messages that followers leave unanswered, and measures the round trips of heartbeats.
/// Entries are not measured, because their replies wait for the follower's disk. One heartbeat at a
/// time is measured for each follower.
///
/// Threads: any.
public final class RoundTrips {
    private final PeerTraffic traffic;
    private final Ticker ticker;
    private final long silenceNanos;
    private final Map<RaftPeerId, Heartbeat> inFlight = new ConcurrentHashMap<>();

    private record Heartbeat(long callId, long sentNanos) {}

    /// @param silence time without a reply after which a follower counts as disconnected
    public RoundTrips(PeerTraffic traffic, Ticker ticker, Duration silence) {
        this.traffic = traffic;
        this.ticker = ticker;
        this.silenceNanos = silence.toNanos();
    }

    void sending(LeaderTerm term, RaftPeerId follower, AppendEntriesRequestProto request) {
        Optional<PeerCounters> known = counts(follower);
        if (known.isEmpty()) {
            return;
        }
        PeerCounters peer = known.get();
        long now = ticker.nanos();
        boolean heartbeat = request.getEntriesCount() == 0;
        if (isSilent(term, follower)) {
            peer.sendingFailed();
            if (heartbeat) {
                traffic.heartbeatFailed();
            }
        }
        if (heartbeat) {
            long callId = request.getServerRequest().getCallId();
            inFlight.merge(
                    follower,
                    new Heartbeat(callId, now),
                    (before, next) -> now - before.sentNanos > silenceNanos ? next : before);
        }
    }

    void replied(RaftPeerId follower, AppendEntriesReplyProto reply) {
        Heartbeat sent = inFlight.get(follower);
        if (sent != null
                && sent.callId == reply.getServerReply().getCallId()
                && inFlight.remove(follower, sent)) {
            counts(follower).ifPresent(peer -> peer.roundTrip(ticker.nanos() - sent.sentNanos));
        }
    }

    private boolean isSilent(LeaderTerm term, RaftPeerId follower) {
        return term.silenceNanos(follower) > silenceNanos;
    }

    /// Updates which followers count as connected. Called on every tick of the leader of `term`.
    void checkConnected(LeaderTerm term) {
        term.appenders()
                .forEach(appender -> {
                    RaftPeerId follower = appender.getFollowerId();
                    counts(follower)
                            .ifPresent(peer -> {
                                if (isSilent(term, follower)) {
                                    peer.disconnected();
                                } else {
                                    peer.setActive(true);
                                }
                            });
                });
    }

    private Optional<PeerCounters> counts(RaftPeerId follower) {
        return traffic.ofKnown(PeerIds.member(follower));
    }
}
