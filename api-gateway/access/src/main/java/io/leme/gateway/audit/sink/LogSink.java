package io.leme.gateway.audit.sink;

import io.leme.machinery.clock.WaitLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes lines to a file or to the standard output, without a sync.
///
/// Threads: one caller at a time is the writer. It writes the lines of all that wait in one system
/// call, and wakes them. So a single caller is never handed to another thread, and a slow disk
/// blocks only one carrier of virtual threads.
public final class LogSink implements AuditSink {
    private static final Logger LOG = LoggerFactory.getLogger(LogSink.class);
    private static final int GROUP_BYTES = 64 * 1024;

    /// How long a caller waits for the write of another.
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final LogOutput output;
    private final Duration maxWait;
    private final Queue<Write> waiting = new ConcurrentLinkedQueue<>();
    private final ReentrantLock writer = new ReentrantLock();
    private final byte[] buffer = new byte[GROUP_BYTES];
    private volatile boolean closed;

    private static final class Write {
        final List<byte[]> lines;
        final Thread caller = Thread.currentThread();
        @Nullable IOException failure;
        volatile boolean done;

        Write(List<byte[]> lines) {
            this.lines = lines;
        }
    }

    /// @param output is closed with the sink
    public LogSink(LogOutput output) {
        this(output, MAX_WAIT);
    }

    LogSink(LogOutput output, Duration maxWait) {
        this.output = output;
        this.maxWait = maxWait;
    }

    @Override
    public String plugin() {
        return "log";
    }

    @Override
    public void write(List<byte[]> events) throws IOException, InterruptedException {
        var own = new Write(events);
        var limit = new WaitLimit(maxWait);
        waiting.add(own);
        while (!own.done) {
            if (writer.tryLock()) {
                try {
                    writeGroup();
                } finally {
                    writer.unlock();
                    wakeNextWriter();
                }
            } else {
                await(own, limit);
            }
        }
        if (own.failure != null) {
            throw own.failure;
        }
    }

    private void await(Write own, WaitLimit limit) throws IOException, InterruptedException {
        LockSupport.parkNanos(this, limit.leftNanos());
        if (own.done || (!own.caller.isInterrupted() && !limit.isOver())) {
            return;
        }
        waiting.remove(own);
        wakeNextWriter();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        throw new IOException("a write has not returned for " + maxWait.toSeconds() + " s");
    }

    private void wakeNextWriter() {
        Write next = waiting.peek();
        if (next != null) {
            LockSupport.unpark(next.caller);
        }
    }

    private void writeGroup() {
        List<Write> group = new ArrayList<>();
        for (Write next = waiting.poll(); next != null; next = waiting.poll()) {
            group.add(next);
        }
        IOException failure = null;
        try {
            writeLines(group);
        } catch (IOException e) {
            failure = e;
        } catch (RuntimeException e) {
            failure = new IOException(e);
        }
        for (Write each : group) {
            each.failure = failure;
            each.done = true;
            if (!each.caller.equals(Thread.currentThread())) {
                LockSupport.unpark(each.caller);
            }
        }
    }

    private void writeLines(List<Write> group) throws IOException {
        if (closed) {
            throw new IOException("audit backend shut down");
        }
        int buffered = 0;
        for (Write each : group) {
            for (byte[] line : each.lines) {
                if (buffered > 0 && line.length > buffer.length - buffered) {
                    output.write(buffer, buffered);
                    buffered = 0;
                }
                if (line.length > buffer.length) {
                    output.write(line, line.length);
                } else {
                    System.arraycopy(line, 0, buffer, buffered, line.length);
                    buffered += line.length;
                }
            }
        }
        if (buffered > 0) {
            output.write(buffer, buffered);
        }
    }

    /// An output whose write does not return stays open.
    @Override
    public void close() {
        closed = true;
        try {
            if (writer.tryLock(1, TimeUnit.SECONDS)) {
                try {
                    output.close();
                } finally {
                    writer.unlock();
                    wakeNextWriter();
                }
            }
        } catch (IOException e) {
            LOG.warn("Closing the audit log failed: {}", e.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
