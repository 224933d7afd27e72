package io.leme.store.consensus.ratis.replication;

import io.leme.store.consensus.ratis.transport.PeerStream;
import io.leme.store.consensus.ratis.transport.StreamListener;

/// The way from the leader to one follower.
public interface FollowerLink {
    /// Begins a call of this method.
    PeerStream open(String method, StreamListener listener);
}
