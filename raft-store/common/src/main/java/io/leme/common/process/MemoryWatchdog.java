package io.leme.common.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import com.sun.management.OperatingSystemMXBean;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Ends a process that is out of memory with exit code 3, where `-XX:+ExitOnOutOfMemoryError` does
/// not: that option misses direct memory, threads, and a collector that thrashes. Also runs the
/// [HeapShrinker], the [HeapGrowth] and the [OldGarbageLimit].
public final class MemoryWatchdog {
    private static final int OUT_OF_MEMORY = 3;
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_CAUSES = 16;

    /// The parts of one processor below which a process may be paused to return memory. A member's
    /// limit is lower, because it can serve a hundred writes a second with less than a fifth of a
    /// processor.
    private static final double QUIET_GATEWAY = 0.2;

    private static final double QUIET_MEMBER = 0.04;

    /// Libraries catch the error, log it and close one connection, which may free enough. The
    /// process ends if that happens in so many of the last ten ticks.
    private static final int MAX_FAILING_TICKS = 5;

    private static final int LAST_TEN = (1 << 10) - 1;

    // Prepared now, because there may be no memory later.
    private final FileOutputStream errors = new FileOutputStream(FileDescriptor.err);
    private final byte[] thrashing = line("the garbage collector takes nearly all of the time");
    private final byte[] failing = line("allocations keep failing");
    private final byte[] uncaught = line("uncaught OutOfMemoryError in a thread");

    private final AtomicBoolean logged = new AtomicBoolean();

    /// The size of the heap at startup.
    private final long firstBytes = Runtime.getRuntime().totalMemory();

    private MemoryWatchdog() {}

    /// Has to be called once, by the main class of a gateway.
    public static void start() {
        start(QUIET_GATEWAY, OldGarbageLimit.MIN_GARBAGE_BYTES);
    }

    /// The same for a member of a store.
    public static void startInMember() {
        start(QUIET_MEMBER, OldGarbageLimit.minGarbageOfMember(Runtime.getRuntime().maxMemory()));
    }

    private static void start(double quietLoad, long minGarbageBytes) {
        var watchdog = new MemoryWatchdog();
        Thread.setDefaultUncaughtExceptionHandler(watchdog::threadDied);
        var _ =
                Thread.ofPlatform()
                        .daemon()
                        .name("memory-watchdog")
                        .start(() -> watchdog.watch(quietLoad, minGarbageBytes));
    }

    private void watch(double quietLoad, long minGarbageBytes) {
        // The management classes are loaded later, so that they don't delay the start.
        LockSupport.parkNanos(2 * TICK_NANOS);
        watchLog();
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        GarbageCollectorMXBean full = fullCollector();
        var detector = new ThrashingDetector();
        OldGarbageLimit garbage = OldGarbageLimit.ofProcess(minGarbageBytes);
        var freeHeap = new FreeHeap();
        HeapGrowth growth = HeapGrowth.ofProcess(freeHeap);
        HeapShrinker shrinker = HeapShrinker.ofProcess(quietLoad, firstBytes, freeHeap);
        long origin =
                System.nanoTime()
                        - TimeUnit.MILLISECONDS.toNanos(
                                ManagementFactory.getRuntimeMXBean().getUptime());
        int failingTicks = 0;
        while (true) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - origin);
            if (full != null
                    && detector.isThrashing(
                            millis, full.getCollectionTime(), full.getCollectionCount())) {
                halt(thrashing);
            }
            failingTicks = (failingTicks << 1) | (logged.getAndSet(false) ? 1 : 0);
            if (Integer.bitCount(failingTicks & LAST_TEN) >= MAX_FAILING_TICKS) {
                halt(failing);
            }
            shrinker.observe(millis, TimeUnit.NANOSECONDS.toMillis(system.getProcessCpuTime()));
            growth.observe(millis);
            garbage.observe(millis);
            LockSupport.parkNanos(TICK_NANOS);
        }
    }

    /// Null for collectors that run beside the program.
    private static @Nullable GarbageCollectorMXBean fullCollector() {
        Set<String> names = Set.of("MarkSweepCompact", "PS MarkSweep", "G1 Old Generation");
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> names.contains(collector.getName()))
                .findAny()
                .orElse(null);
    }

    private void watchLog() {
        if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root) {
            var appender = new LoggedErrors();
            appender.setContext(root.getLoggerContext());
            appender.start();
            root.addAppender(appender);
        }
    }

    private void threadDied(Thread thread, Throwable cause) {
        try {
            LoggerFactory.getLogger(MemoryWatchdog.class)
                    .error("thread {} died", thread.getName(), cause);
        } finally {
            if (isOutOfMemory(cause)) {
                halt(uncaught);
            }
        }
    }

    private static boolean isOutOfMemory(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    private void halt(byte[] reason) {
        try {
            errors.write(reason);
        } catch (IOException closed) {
            // The exit code has to do.
        } finally {
            Runtime.getRuntime().halt(OUT_OF_MEMORY);
        }
    }

    private static byte[] line(String reason) {
        return ("leme: out of memory: " + reason + "\n").getBytes(UTF_8);
    }

    private final class LoggedErrors extends UnsynchronizedAppenderBase<ILoggingEvent> {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getThrowableProxy() instanceof ThrowableProxy thrown
                    && isOutOfMemory(thrown.getThrowable())) {
                logged.set(true);
            }
        }
    }

    /// Tells when the garbage collector leaves the process almost no time. The JVM may go on like
    /// that for minutes without an [OutOfMemoryError]. Allocates nothing.
    static final class ThrashingDetector {
        private static final long WINDOW_MILLIS = 6_000;
        private static final double COLLECTING = 0.85;

        /// Fewer may be one long collection, or a process that was suspended during one.
        private static final int MIN_COLLECTIONS = 5;

        private long startMillis;
        private long startCollectingMillis;
        private long startCollections;

        /// Takes the totals of full collections since the time 0.
        boolean isThrashing(long millis, long collectingMillis, long collections) {
            long elapsed = millis - startMillis;
            boolean busy = collectingMillis - startCollectingMillis >= COLLECTING * elapsed;
            if (busy && elapsed < WINDOW_MILLIS) {
                return false;
            }
            boolean thrashing = busy && collections - startCollections >= MIN_COLLECTIONS;
            // A window with few collections goes on only while they follow each other.
            if (!busy || collections - startCollections < 2) {
                startMillis = millis;
                startCollectingMillis = collectingMillis;
                startCollections = collections;
            }
            return thrashing;
        }
    }
}
