package io.leme.store.ratis.replication;

import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamListener;

/// The leader's connection to one follower.
public interface FollowerLink {
    /// Begins a call of this method.
    PeerStream open(String method, StreamListener listener);
}
