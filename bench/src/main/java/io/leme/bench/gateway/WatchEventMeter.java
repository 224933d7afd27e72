package io.leme.bench.gateway;

import io.leme.testbed.body.RequestBodies;
import io.leme.testbed.http.ResponseHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;
import org.jspecify.annotations.Nullable;

/// Counts the events of one watch, which are lines of JSON, and optionally measures their latency.
///
/// Receives on the event loop of its connection. Any thread may read the results.
final class WatchEventMeter implements ResponseHandler {
    private static final long MAX_NANOS = 600_000_000_000L;
    private static final ByteBuf STAMP =
            Unpooled.unreleasableBuffer(
                    Unpooled.copiedBuffer(RequestBodies.STAMP, StandardCharsets.US_ASCII));

    private final @Nullable SingleWriterRecorder latencies;
    private final ByteBuf line = Unpooled.buffer();

    /// Position of the send time in the last event: it is usually the same in the next one.
    private int lastStampPosition = -1;

    private final LongAdder events = new LongAdder();
    private volatile long before;
    private volatile String problem = "";

    WatchEventMeter(boolean timed) {
        this.latencies = timed ? new SingleWriterRecorder(MAX_NANOS, 3) : null;
    }

    /// Starts the measurement.
    void start() {
        before = events.sum();
        if (latencies != null) {
            latencies.reset();
        }
    }

    long events() {
        return events.sum();
    }

    /// The number of events since the start of the measurement.
    long measured() {
        return events.sum() - before;
    }

    /// The latencies since the start of the measurement; empty if this watcher does not measure
    /// them.
    Histogram latencies() {
        return latencies == null ? new Histogram(MAX_NANOS, 3) : latencies.getIntervalHistogram();
    }

    Optional<String> problem() {
        return problem.isEmpty() ? Optional.empty() : Optional.of(problem);
    }

    @Override
    public void part(ByteBuf piece) {
        long now = System.nanoTime();
        int lines = 0;
        int from = piece.readerIndex();
        int end = piece.writerIndex();
        for (int at = piece.indexOf(from, end, (byte) '\n');
                at >= 0;
                at = piece.indexOf(from, end, (byte) '\n')) {
            lines++;
            time(piece, from, at, now);
            from = at + 1;
        }
        if (latencies != null && from < end) {
            line.writeBytes(piece, from, end - from);
        }
        events.add(lines);
    }

    private void time(ByteBuf piece, int from, int to, long now) {
        if (latencies == null) {
            return;
        }
        line.writeBytes(piece, from, to - from);
        if (!isStamp(lastStampPosition)) {
            lastStampPosition = ByteBufUtil.indexOf(STAMP, line);
        }
        if (lastStampPosition < 0) {
            problem = "an event without a send time: " + line.toString(StandardCharsets.UTF_8);
        } else {
            latencies.recordValue(Math.clamp(now - stamp(lastStampPosition), 1, MAX_NANOS));
        }
        line.clear();
    }

    private boolean isStamp(int at) {
        int length = STAMP.readableBytes();
        return at >= 0
                && at + length <= line.writerIndex()
                && ByteBufUtil.equals(line, at, STAMP, STAMP.readerIndex(), length);
    }

    private long stamp(int at) {
        long nanos = 0;
        for (int i = at + STAMP.readableBytes(); line.getByte(i) != '"'; i++) {
            nanos = 10 * nanos + line.getByte(i) - '0';
        }
        return nanos;
    }

    @Override
    public void ended(int status) {
        problem = "a watch ended with " + status;
    }

    @Override
    public void failed(Throwable cause) {
        problem = "a watch failed: " + cause;
    }
}
