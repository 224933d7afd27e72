package io.leme.store.ratis.peer;

import io.leme.store.consensus.PeerCounters;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts the messages between this member and the others.
///
/// Incoming calls are counted for the member that their header names. Earlier releases send no such
/// header with Ratis' calls, so the first message names the member there. Calls of unknown callers
/// are not counted.
///
/// Threads: any.
public final class PeerTraffic {
    private final Map<Long, PeerCounters> peers = new ConcurrentHashMap<>();
    private final LongAdder failedHeartbeats = new LongAdder();

    /// The counts of a member, which is known from now on.
    public PeerCounters of(long member) {
        return peers.computeIfAbsent(member, fresh -> new PeerCounters());
    }

    /// The counts of a member; empty if it is not known.
    public Optional<PeerCounters> ofKnown(long member) {
        return Optional.ofNullable(peers.get(member));
    }

    public void heartbeatFailed() {
        failedHeartbeats.increment();
    }

    /// Counters by member id, of all members whose addresses were known since the start.
    public Map<Long, PeerCounters> peers() {
        return Collections.unmodifiableMap(peers);
    }

    /// Heartbeats that this member sent as leader to followers without a reply for an election
    /// timeout.
    public long failedHeartbeats() {
        return failedHeartbeats.sum();
    }
}
