package org.apache.ratis.server.impl;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.apache.ratis.util.TimeDuration;

/// Lets a leader stay leader after its process was paused: by a signal, by the garbage collector,
/// or because other processes took the processors.
///
/// Ratis makes a leader step down after a pause of an election timeout, also when no other member
/// could have been elected meanwhile, because its own reads trust a leader by the time of the last
/// replies. The reads of this store confirm the leadership after each request instead. If another
/// member was elected, the first reply of a follower carries the higher term and ends the old
/// leadership, as in etcd.
///
/// Test: `PauseTest`.
public final class PauseMonitor {
    private PauseMonitor() {}

    /// Replaces the monitor by one that does nothing, and wakes once a day instead of three times a
    /// second. Called once, before the server starts.
    public static void disable(RaftServer server) {
        JvmPauseMonitor idle =
                JvmPauseMonitor.newBuilder()
                        .setName(server.getId())
                        .setSleepTime(TimeDuration.ONE_DAY)
                        .setSleepDeviationThreshold(TimeDuration.ONE_DAY)
                        .build();
        RatisInternals.PAUSE_MONITOR.set(server, idle);
    }
}
