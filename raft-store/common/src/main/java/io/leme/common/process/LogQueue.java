package io.leme.common.process;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/// Writes the log on a thread of its own, because its output may be on the disk that hangs, or in a
/// pipe that nobody reads. Lines beyond [#MAX_BYTES] are dropped, and counted in a later line.
///
/// Threads: any. None waits for the output, except briefly when the process ends.
public final class LogQueue extends UnsynchronizedAppenderBase<ILoggingEvent> {
    static final int MAX_BYTES = 1 << 20;

    private static final long EVENT_BYTES = 512;
    private static final int TRACE_BYTES = 8 << 10;
    private static final String NAME = "queue";
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private final Logger root;
    private final List<Appender<ILoggingEvent>> outputs = new ArrayList<>();

    /// An event stays here until it is written.
    private final Deque<ILoggingEvent> events = new ArrayDeque<>();

    private long bytes;
    private long dropped;
    private boolean ending;
    private boolean stuck;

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
        Thread.ofPlatform().daemon().name("log-output").start(this::write);
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        var _ = event.getCallerData();
        synchronized (this) {
            if (!events.isEmpty() && bytes + sizeOf(event) > MAX_BYTES) {
                dropped++;
            } else {
                add(event);
            }
            if (ending) {
                end();
            }
        }
    }

    private synchronized void add(ILoggingEvent event) {
        events.addLast(event);
        bytes += sizeOf(event);
        notifyAll();
    }

    synchronized void end() {
        ending = true;
        long deadline = System.nanoTime() + MAX_WAIT.toNanos();
        try {
            while (!events.isEmpty() && !stuck) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
                stuck = System.nanoTime() - deadline >= 0;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write() {
        try {
            while (true) {
                ILoggingEvent event = awaitFirst();
                outputs.forEach(output -> output.doAppend(event));
                removeFirst();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized ILoggingEvent awaitFirst() throws InterruptedException {
        while (events.isEmpty()) {
            wait();
        }
        return events.getFirst();
    }

    private synchronized void removeFirst() {
        bytes -= sizeOf(events.removeFirst());
        if (dropped > 0 && bytes < MAX_BYTES / 2) {
            String line = dropped + " lines of the log were dropped, because its output was slow";
            dropped = 0;
            add(new LoggingEvent(Logger.FQCN, root, Level.WARN, line, null, null));
        }
        notifyAll();
    }

    private static long sizeOf(ILoggingEvent event) {
        return EVENT_BYTES
                + String.valueOf(event.getFormattedMessage()).length()
                + (event.getThrowableProxy() == null ? 0 : TRACE_BYTES);
    }
}
