package io.leme.store.server;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;

/// Finds threads that wait in a system call, at no cost to their tasks: the JVM calls such a thread
/// runnable, but it takes no processor time. A thread that waits for a task is not runnable.
///
/// Threads: any creates threads, one asks.
final class BlockedThreads {
    private static final long NOT_RUNNABLE = -1;

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final Map<Thread, Long> processorNanos = new ConcurrentHashMap<>();

    /// Watches the threads that the result creates.
    ThreadFactory watching(ThreadFactory factory) {
        return task -> {
            Thread thread = factory.newThread(task);
            watch(thread);
            return thread;
        };
    }

    void watch(Thread thread) {
        processorNanos.put(thread, NOT_RUNNABLE);
    }

    /// Whether one of them has been blocked since the last call.
    boolean any() {
        processorNanos.keySet().removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
        boolean blocked = false;
        for (Map.Entry<Thread, Long> watched : processorNanos.entrySet()) {
            long nanos = measure(watched.getKey());
            long before = watched.setValue(nanos);
            blocked |= nanos != NOT_RUNNABLE && nanos == before;
        }
        return blocked;
    }

    private long measure(Thread thread) {
        return thread.getState() == Thread.State.RUNNABLE && threads.isThreadCpuTimeSupported()
                ? threads.getThreadCpuTime(thread.threadId())
                : NOT_RUNNABLE;
    }
}
