package io.leme.common.process;

import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Halts a process that was asked to stop and does not end in time, because a process that hangs
/// may go unnoticed. Acknowledged writes are in the log on disk, so no data is lost.
public final class ShutdownTimeout {
    /// Less than the 30 s after which Kubernetes kills a container.
    public static final Duration LIMIT = Duration.ofSeconds(25);

    private static final int TOOK_TOO_LONG = 4;
    private static final int LOGGED_FRAMES = 30;
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownTimeout.class);

    private ShutdownTimeout() {}

    /// Has to be called by the thread that stops the process, before it starts. Exits with 4 after
    /// 25 s.
    public static void start() {
        start(Duration.ZERO);
    }

    /// Like [#start()], for a process that is configured to wait while it stops.
    ///
    /// @param wait added to the limit
    public static void start(Duration wait) {
        start(LIMIT.plus(wait), () -> Runtime.getRuntime().halt(TOOK_TOO_LONG));
    }

    /// @param halt called after `limit`, if the process still runs
    static void start(Duration limit, Runnable halt) {
        Thread stopping = Thread.currentThread();
        // Two threads, because writing the log may block or fail.
        after(limit, halt);
        after(
                limit.minus(limit.dividedBy(50)),
                () ->
                        LOG.error(
                                "still not stopped after {} s; ending. It waited at {}",
                                limit.toSeconds(),
                                stackOf(stopping)));
    }

    private static void after(Duration delay, Runnable task) {
        var _ =
                Thread.ofPlatform()
                        .daemon()
                        .name("stop-limit")
                        .start(() -> {
                            try {
                                Thread.sleep(delay);
                            } catch (InterruptedException e) {
                                throw new IllegalStateException("unexpected interrupt", e);
                            }
                            task.run();
                        });
    }

    private static String stackOf(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .limit(LOGGED_FRAMES)
                .map(StackTraceElement::toString)
                .collect(Collectors.joining(" < "));
    }
}
