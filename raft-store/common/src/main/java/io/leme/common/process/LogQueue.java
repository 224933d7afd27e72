package io.leme.common.process;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/// Writes the log on a thread of its own, because its output may be on the disk that hangs, or in a
/// pipe that nobody reads. Lines beyond [#MAX_BYTES] are dropped, and counted in a later line.
/// Logback's `AsyncAppender` bounds no bytes, drops silently, and takes no lines after its flush.
///
/// Threads: any. None waits for the output, except briefly when the process ends.
public final class LogQueue extends UnsynchronizedAppenderBase<ILoggingEvent> {
    static final int MAX_BYTES = 1 << 20;

    private static final int EVENT_BYTES = 512;
    private static final int TRACE_BYTES = 8 << 10;
    private static final String NAME = "queue";
    private static final long MAX_WAIT_SECONDS = 1;

    private final Logger root;
    private final List<Appender<ILoggingEvent>> outputs = new ArrayList<>();
    private final ExecutorService writer =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("log-output").factory());
    private final Semaphore room = new Semaphore(MAX_BYTES);
    private final AtomicLong dropped = new AtomicLong();
    private volatile boolean ending;
    private volatile boolean stuck;

    /// Takes the place of the outputs of `context`.
    LogQueue(LoggerContext context) {
        root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.iteratorForAppenders().forEachRemaining(outputs::add);
        outputs.removeIf(appender -> !(appender instanceof OutputStreamAppender));
        setContext(context);
        setName(NAME);
    }

    /// Called by the main class of a member, after the outputs are configured.
    public static void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            new LogQueue(context).start();
            StopSignals.onExit("log-flush", LogQueue::flush);
        }
    }

    /// Called before the process halts or is replaced. From now on each line is waited for, unless
    /// the output hangs.
    public static void flush() {
        if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root
                && root.getAppender(NAME) instanceof LogQueue queue) {
            queue.end();
        }
    }

    @Override
    public void start() {
        super.start();
        outputs.forEach(root::detachAppender);
        root.addAppender(this);
        // Starts the thread here, because it inherits the priority of the one that does.
        writer.execute(() -> {});
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        var _ = event.getCallerData();
        int bytes = Math.min(sizeOf(event), MAX_BYTES);
        if (room.tryAcquire(bytes)) {
            writer.execute(() -> write(event, bytes));
        } else {
            dropped.incrementAndGet();
        }
        if (ending) {
            end();
        }
    }

    void end() {
        ending = true;
        try {
            if (!stuck) {
                var _ = writer.submit(() -> {}).get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (ExecutionException | TimeoutException _) {
            stuck = true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(ILoggingEvent event, int bytes) {
        try {
            outputs.forEach(output -> output.doAppend(event));
        } finally {
            room.release(bytes);
        }
        if (dropped.get() > 0 && room.availablePermits() > MAX_BYTES / 2) {
            String line = " lines of the log were dropped, because its output was slow";
            long count = dropped.getAndSet(0);
            write(new LoggingEvent(Logger.FQCN, root, Level.WARN, count + line, null, null), 0);
        }
    }

    private static int sizeOf(ILoggingEvent event) {
        return EVENT_BYTES
                + String.valueOf(event.getFormattedMessage()).length()
                + (event.getThrowableProxy() == null ? 0 : TRACE_BYTES);
    }
}
