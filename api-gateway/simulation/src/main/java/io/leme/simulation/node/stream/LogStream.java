package io.leme.simulation.node.stream;

import io.leme.machinery.meta.option.PodLogOptions;
import io.leme.machinery.stream.ChunkInputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The log of one run of a container. One that is followed gets the lines that become due or are
/// added to the annotation, and ends with the run.
///
/// Threads: one reads; any may close.
final class LogStream extends ChunkInputStream {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z '", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /// A read renders lines until it has this much text.
    private static final int PIECE_CHARS = 16 * 1024;

    private final CurrentPods pods;
    private final PodLogOptions options;
    private final Instant since;
    private final CountDownLatch closed = new CountDownLatch(1);
    private PodContainer container;
    private ContainerRun run;
    private Instant now;
    private long remainingBytes;

    /// The first line that is not rendered yet, its number, and the lines after it.
    private @Nullable LogLine next;

    private long nextNumber;
    private Iterator<LogLine> later = Collections.emptyIterator();

    /// @throws ApiException BadRequest if the container has no such log
    LogStream(PodContainer container, PodLogOptions options, CurrentPods pods) {
        this.pods = pods;
        this.options = options;
        this.container = container;
        this.run = ContainerRun.forLog(container, options.previous());
        this.remainingBytes = options.limitBytes().orElse(Long.MAX_VALUE);
        this.now = pods.clock().instant();
        this.since =
                options.sinceSeconds()
                        .map(seconds -> now.minusSeconds(Math.min(seconds, now.getEpochSecond())))
                        .or(options::sinceTime)
                        .orElse(Instant.MIN);
        seek(options.tailLines().map(tail -> Math.max(0, countDueLines() - tail)).orElse(0L));
    }

    private long countDueLines() {
        return LogLine.of(container, run.started()).takeWhile(this::isDue).count();
    }

    private void seek(long lineNumber) {
        later = LogLine.of(container, run.started()).skip(lineNumber).iterator();
        next = later.hasNext() ? later.next() : null;
        nextNumber = lineNumber;
    }

    @Override
    protected byte @Nullable [] nextChunk() throws InterruptedIOException {
        byte[] lines = renderDueLines();
        if (lines.length == 0) {
            boolean more = options.follow() && run.finished().isEmpty() && remainingBytes > 0;
            if (!more || awaitClosed()) {
                return null;
            }
            refresh();
        }
        return lines;
    }

    private boolean awaitClosed() throws InterruptedIOException {
        try {
            return closed.await(CurrentPods.POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private void refresh() {
        Optional<PodContainer> current = pods.current(container);
        Optional<StreamAnnotation> before = container.annotation("logs");
        now = pods.clock().instant();
        run = run.in(current, now);
        container = current.orElse(container);
        if (!container.annotation("logs").equals(before)) {
            seek(nextNumber);
        }
    }

    /// Empty if there are no new bytes to read.
    private byte[] renderDueLines() {
        var text = new StringBuilder();
        while (next != null && isDue(next) && text.length() < PIECE_CHARS) {
            if (!next.time().isBefore(since)) {
                text.append(options.timestamps() ? TIMESTAMP.format(next.time()) : "");
                text.append(next.text()).append('\n');
            }
            next = later.hasNext() ? later.next() : null;
            nextNumber++;
        }
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        int length = (int) Math.min(bytes.length, remainingBytes);
        remainingBytes -= length;
        return Arrays.copyOf(bytes, length);
    }

    /// Whether the container has written the line by now.
    private boolean isDue(LogLine line) {
        // A status has whole seconds, so a run may have lasted to the end of its last second.
        Instant end = run.finished().map(time -> time.plusSeconds(1).minusNanos(1)).orElse(now);
        // A line without a delay is due even if the clock was set back to before the start.
        return !line.time().isAfter(end) || line.time().equals(run.started());
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
