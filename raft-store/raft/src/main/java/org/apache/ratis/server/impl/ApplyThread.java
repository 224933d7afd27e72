package org.apache.ratis.server.impl;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;

/// Gives access to Ratis' private thread that applies entries.
public final class ApplyThread {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private ApplyThread() {}

    /// Replaces the signal with which it waits for commits. Called once, when the server has
    /// started.
    public static void waitWith(RaftServer.Division division, AwaitForSignal signal) {
        RatisInternals.APPLY_SIGNAL.set(updater(division), signal);
    }

    /// The processor time that it has taken; -1 where the JVM does not measure it.
    public static long processorNanos(RaftServer.Division division) {
        var thread = (Thread) RatisInternals.APPLY_THREAD.get(updater(division));
        return THREADS.isThreadCpuTimeSupported()
                ? THREADS.getThreadCpuTime(thread.threadId())
                : -1;
    }

    private static StateMachineUpdater updater(RaftServer.Division division) {
        return ((RaftServerImpl) division).getState().getStateMachineUpdater();
    }
}
