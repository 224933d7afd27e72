package io.leme.store.consensus;

import java.util.Map;

/// Counters of the messages between this member and the others.
///
/// Threads: any.
public interface PeerStats {
    /// Counters by member id, of all members whose addresses were known since the start.
    Map<Long, PeerCounters> peers();

    /// Heartbeats that this member sent as leader to followers without a reply for an election
    /// timeout.
    long failedHeartbeats();
}
