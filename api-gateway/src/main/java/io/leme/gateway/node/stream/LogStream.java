package io.leme.gateway.node.stream;

import io.leme.gateway.meta.option.PodLogOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The log of one run of a container. One that is followed gets the lines that become due or are
/// added to the annotation, and ends with the run.
///
/// Threads: one reads; any may close.
final class LogStream extends InputStream {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z '", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private final CurrentPods pods;
    private final PodLogOptions options;
    private final Instant since;
    private final CountDownLatch closed = new CountDownLatch(1);
    private PodContainer container;
    private ContainerRun run;
    private List<LogLine> script;
    private int nextLine;
    private long remainingBytes;
    private ByteArrayInputStream pending;

    /// @throws ApiException BadRequest if the container has no such log
    LogStream(PodContainer container, PodLogOptions options, CurrentPods pods) {
        this.pods = pods;
        this.options = options;
        this.container = container;
        this.run = ContainerRun.forLog(container, options.previous());
        this.script = LogLine.of(container, run.started());
        this.remainingBytes = options.limitBytes().orElse(Long.MAX_VALUE);
        Instant now = pods.clock().instant();
        this.since =
                options.sinceSeconds()
                        .map(seconds -> now.minusSeconds(Math.min(seconds, now.getEpochSecond())))
                        .or(options::sinceTime)
                        .orElse(Instant.MIN);
        this.pending = takeDueLines(options.tailLines().orElse(Long.MAX_VALUE));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (pending.available() == 0) {
            boolean more = options.follow() && run.finished().isEmpty() && remainingBytes > 0;
            if (!more || awaitClosed()) {
                return -1;
            }
            refresh();
        }
        return pending.read(target, offset, length);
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
        Optional<PodContainer> later = pods.current(container);
        run = run.in(later, pods.clock().instant());
        if (later.isPresent()) {
            if (!later.get().annotation("logs").equals(container.annotation("logs"))) {
                script = LogLine.of(later.get(), run.started());
            }
            container = later.get();
        }
        pending = takeDueLines(Long.MAX_VALUE);
    }

    /// @param tailLines how many of them to keep, from the end
    private ByteArrayInputStream takeDueLines(long tailLines) {
        Instant end = run.finished().orElseGet(pods.clock()::instant);
        int due = nextLine;
        while (due < script.size() && isDue(script.get(due), end)) {
            due++;
        }
        var text = new StringBuilder();
        for (int i = (int) Math.max(nextLine, due - tailLines); i < due; i++) {
            LogLine line = script.get(i);
            if (!line.time().isBefore(since)) {
                text.append(options.timestamps() ? TIMESTAMP.format(line.time()) : "");
                text.append(line.text()).append('\n');
            }
        }
        nextLine = due;
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        int length = (int) Math.min(bytes.length, remainingBytes);
        remainingBytes -= length;
        return new ByteArrayInputStream(bytes, 0, length);
    }

    /// The first lines are always due, also if cluster time began anew with a restart of Leme.
    private boolean isDue(LogLine line, Instant end) {
        return !line.time().isAfter(end) || line.time().equals(run.started());
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
