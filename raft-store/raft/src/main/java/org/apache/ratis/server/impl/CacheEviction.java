package org.apache.ratis.server.impl;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitToRun;

/// Stops the thread that evicts old entries from the log's cache.
///
/// Ratis waits for the end of that thread while it holds the log's lock. The thread wants the same
/// lock when it has just been woken, as by the first entry of a new term: a deadlock, in which the
/// member never closes.
///
/// Test: `ReplicationTest`.
public final class CacheEviction {
    private CacheEviction() {}

    /// Called once, before the server is closed.
    public static void stop(RaftServer.Division division) {
        ((AwaitToRun) RatisInternals.CACHE_EVICTION.get(division.getRaftLog())).close();
    }
}
