package io.leme.store.service;

import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.error.StoreError;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// Sends calls from a follower to the leader.
///
/// @param deadline of each call
record LeaderClient(LeaderView leadership, PeerCalls peers, Duration deadline) {
    /// Fails with NO_LEADER when no other member is known to lead, and as [PeerCalls#call] does.
    CompletableFuture<byte[]> ask(byte kind, byte[] payload) {
        OptionalLong leader = leadership.leader();
        return leader.isEmpty() || leader.getAsLong() == leadership.self()
                ? StoreError.NO_LEADER.failedFuture()
                : peers.call(leader.getAsLong(), kind, payload, deadline);
    }
}
