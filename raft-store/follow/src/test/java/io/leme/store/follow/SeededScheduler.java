package io.leme.store.follow;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import net.bytebuddy.agent.ByteBuddyAgent;

/// Runs virtual threads one at a time on the caller's thread, in virtual time and in an order that
/// depends only on a seed. A virtual thread that one of them starts inherits this scheduler.
///
/// The JDK has no public way to do so, so this class opens `java.lang` unless an option has.
final class SeededScheduler {
    private static final int MAX_TASKS = 2_000_000;

    static {
        Module jdk = Thread.class.getModule();
        Module own = SeededScheduler.class.getModule();
        if (!jdk.isOpen("java.lang", own)) {
            var opens = Map.of("java.lang", Set.of(own));
            ByteBuddyAgent.install()
                    .redefineModule(jdk, Set.of(), Map.of(), opens, Set.of(), Map.of());
        }
    }

    private final RandomGenerator random;
    private final PriorityQueue<Due> queue = new PriorityQueue<>();
    private final BlockingQueue<Runnable> unblocked = new LinkedBlockingQueue<>();
    private final List<Throwable> uncaught = new ArrayList<>();

    /// By the age of their threads, because an executor interrupts them in no fixed order.
    private final NavigableMap<Long, Runnable> woken = new TreeMap<>();

    private volatile Runnable mounted;
    private Field threadOfContinuation;
    private Host current;
    private long nanos;
    private int tasks;

    SeededScheduler(RandomGenerator random) {
        this.random = random;
    }

    long nanos() {
        return nanos;
    }

    long millis() {
        return nanos / 1_000_000;
    }

    /// The process whose code runs now, or null.
    Host current() {
        return current;
    }

    /// Runs `task` outside any virtual thread, so it must not block.
    void after(long millis, Runnable task) {
        at(nanos + millis * 1_000_000, task);
    }

    private void at(long dueNanos, Runnable task) {
        queue.add(new Due(dueNanos, random.nextLong(), task));
    }

    void runFor(long millis) {
        long end = nanos + millis * 1_000_000;
        while (hasTaskUntil(end)) {
            Due next = queue.remove();
            nanos = next.dueNanos;
            next.task.run();
            if (++tasks > MAX_TASKS) {
                throw new AssertionError("a thread runs without a pause");
            }
            if (!uncaught.isEmpty()) {
                throw new AssertionError("a thread has failed", uncaught.removeFirst());
            }
        }
        nanos = end;
    }

    private boolean hasTaskUntil(long endNanos) {
        while (!woken.isEmpty()) {
            at(nanos, woken.pollFirstEntry().getValue());
        }
        return !queue.isEmpty() && queue.element().dueNanos <= endNanos;
    }

    /// A thread that meets a monitor of a real thread, such as one of the storage, goes on before
    /// any other, so that real time has no influence on the order.
    private void mount(Runnable continuation) {
        mounted = continuation;
        try {
            Thread thread = threadOf(continuation);
            continuation.run();
            while (isUnfinished(thread.getState())) {
                if (unblocked.poll(1, TimeUnit.MINUTES) == null) {
                    throw new AssertionError("blocked: " + List.of(thread.getStackTrace()));
                }
                continuation.run();
            }
        } catch (InterruptedException failure) {
            throw new IllegalStateException(failure);
        } finally {
            mounted = null;
        }
    }

    private Thread threadOf(Runnable continuation) {
        if (threadOfContinuation == null) {
            threadOfContinuation = continuation.getClass().getDeclaredFields()[0];
            threadOfContinuation.setAccessible(true);
        }
        try {
            return (Thread) threadOfContinuation.get(continuation);
        } catch (IllegalAccessException failure) {
            throw new LinkageError("java.lang is not open", failure);
        }
    }

    private static boolean isUnfinished(Thread.State state) {
        return state == Thread.State.BLOCKED || state == Thread.State.RUNNABLE;
    }

    /// The threads of one process.
    final class Host implements Executor, FollowThreads {
        final String name;
        private final ThreadFactory threads;
        private long frozenUntilNanos;
        private boolean dead;

        Host(String name) {

            this.name = name;
            try {
                Constructor<?> builder =
                        Thread.ofVirtual().getClass().getDeclaredConstructor(Executor.class);
                builder.setAccessible(true);
                threads =
                        ((Thread.Builder) builder.newInstance(this))
                                .uncaughtExceptionHandler((_, failure) -> failed(failure))
                                .factory();
            } catch (ReflectiveOperationException failure) {
                throw new IllegalStateException(failure);
            }
        }

        private void failed(Throwable failure) {
            if (!dead) {
                uncaught.add(failure);
            }
        }

        @Override
        public void execute(Runnable continuation) {
            if (continuation.equals(mounted)) {
                unblocked.add(continuation);
            } else {
                woken.put(threadOf(continuation).threadId(), () -> run(() -> mount(continuation)));
            }
        }

        @Override
        public ThreadFactory platform(String threadName) {
            return threads;
        }

        @Override
        public ThreadFactory virtual() {
            return threads;
        }

        @Override
        public void parkNanos(long timeoutNanos) {
            var parked = new AtomicReference<>(Thread.currentThread());
            at(nanos + timeoutNanos, () -> LockSupport.unpark(parked.get()));
            LockSupport.park();
            parked.set(null);
        }

        /// Runs `task` now, or when the process is no longer frozen.
        void run(Runnable task) {
            if (isFrozen()) {
                at(frozenUntilNanos, () -> run(task));
                return;
            }
            Host before = current;
            current = this;
            task.run();
            current = before;
        }

        void freeze(long millis) {
            frozenUntilNanos = Math.max(frozenUntilNanos, nanos + millis * 1_000_000);
        }

        boolean isFrozen() {
            return !dead && nanos < frozenUntilNanos;
        }

        /// Its threads still run to their ends, but nothing that they do may have an effect.
        void kill() {
            dead = true;
        }

        boolean isDead() {
            return dead;
        }
    }

    /// A task in the queue. Those of one instant run in random order.
    private record Due(long dueNanos, long rank, Runnable task) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return dueNanos == other.dueNanos
                    ? Long.compare(rank, other.rank)
                    : Long.compare(dueNanos, other.dueNanos);
        }
    }
}
