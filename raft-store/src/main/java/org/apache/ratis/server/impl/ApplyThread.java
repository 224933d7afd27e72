package org.apache.ratis.server.impl;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import org.apache.ratis.server.RaftServer;

/// The thread on which Ratis applies entries, which it keeps to itself.
public final class ApplyThread {
    private ApplyThread() {}

    /// The processor time that it has taken; -1 where the JVM does not measure it.
    public static long processorNanos(RaftServer.Division division) {
        Object updater = ((RaftServerImpl) division).getState().getStateMachineUpdater();
        var thread = (Thread) RatisInternals.APPLY_THREAD.get(updater);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return threads.isThreadCpuTimeSupported()
                ? threads.getThreadCpuTime(thread.threadId())
                : -1;
    }
}
