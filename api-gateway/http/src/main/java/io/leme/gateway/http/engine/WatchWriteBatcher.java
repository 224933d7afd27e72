package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpResponseWriter;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes a share of the streams of one event loop in rounds: each round writes all streams that
/// have messages, one after the other. Equal messages of several streams are joined once and share
/// the buffer, and no thread but the event loop is woken.
///
/// The sources set the interval between two rounds. A round starts when the interval has passed,
/// and at the earliest a twentieth of it after the first stream became ready, so that other streams
/// with the same events join the round. Each batcher has its own phase within the interval.
///
/// Each stream has one write in progress at most. For a slow client, messages accumulate in its
/// source up to the source's limit.
///
/// Threads: everything runs on the event loop, except the calls that report a stream as ready.
final class WatchWriteBatcher {
    private static final Logger LOG = LoggerFactory.getLogger(WatchWriteBatcher.class);
    private static final long TIMER_SLACK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int BATCH_DELAY_DIVISOR = 20;

    private final EventLoop loop;
    private final Queue<Stream> ready = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean roundScheduled = new AtomicBoolean();

    private final double phase;

    /// Scheduled start of the last round.
    private volatile long lastNanos;

    private volatile long pauseNanos;
    private List<Message> lastMessages = List.of();
    private ByteBuf lastJoined = Unpooled.EMPTY_BUFFER;

    /// @param phase offset of this batcher's rounds, as a fraction of the interval
    WatchWriteBatcher(EventLoop loop, double phase) {
        this.loop = loop;
        this.phase = phase;
        this.lastNanos = loop.ticker().nanoTime();
    }

    /// Writes a source until it ends or the client disconnects.
    ///
    /// @param end closes the writer when the source has ended
    void open(Reply.NonBlockingSource source, HttpResponseWriter writer, Runnable end) {
        var stream = new Stream(source, writer, end);
        source.open(stream::ready);
        pauseNanos = source.pauseNanos();
        stream.ready();
    }

    private void schedule() {
        if (!roundScheduled.compareAndSet(false, true)) {
            return;
        }
        long left = pauseNanos - (loop.ticker().nanoTime() - lastNanos);
        long wait = Math.max(left, pauseNanos / BATCH_DELAY_DIVISOR);
        try {
            if (wait > 0) {
                var _ = loop.schedule(this::writeAll, wait, TimeUnit.NANOSECONDS);
            } else {
                loop.execute(this::writeAll);
            }
        } catch (RejectedExecutionException stopping) {
            LOG.debug("The event loop has stopped; the round is skipped", stopping);
        }
    }

    /// Runs a round. Streams that become ready meanwhile are written in the next one.
    private void writeAll() {
        roundScheduled.set(false);
        lastNanos = roundStart(loop.ticker().nanoTime());
        List<Stream> streams = new ArrayList<>();
        for (Stream next = ready.poll(); next != null; next = ready.poll()) {
            streams.add(next);
        }
        streams.forEach(Stream::write);
        releaseJoined();
    }

    /// The latest scheduled start of a round before `now`: after an idle time a round starts at
    /// once, outside the schedule.
    private long roundStart(long now) {
        long pause = pauseNanos;
        return pause == 0 ? now : now - Math.floorMod(now - (long) (phase * pause), pause);
    }

    private void writeAlone(Stream stream) {
        stream.write();
        releaseJoined();
    }

    private void releaseJoined() {
        lastJoined.release();
        lastJoined = Unpooled.EMPTY_BUFFER;
        lastMessages = List.of();
    }

    /// Joins the messages, or reuses the buffer of the previous stream if it sent the same ones.
    private HttpData joined(List<Message> messages) {
        if (!sameBytes(messages, lastMessages)) {
            releaseJoined();
            lastJoined = MessageBuffers.join(messages);
            lastMessages = messages;
        }
        return HttpData.wrap(lastJoined.retainedDuplicate());
    }

    /// Whether both lists consist of the same arrays.
    private static boolean sameBytes(List<Message> some, List<Message> others) {
        if (some.size() != others.size()) {
            return false;
        }
        for (int i = 0; i < some.size(); i++) {
            if (!some.get(i).sharesBytesWith(others.get(i))) {
                return false;
            }
        }
        return true;
    }

    /// A stream with its state.
    private final class Stream {
        private final Reply.NonBlockingSource source;
        private final HttpResponseWriter writer;
        private final Runnable closeWriter;
        private final AtomicBoolean queued = new AtomicBoolean();
        private CompletableFuture<Void> consumed = CompletableFuture.completedFuture(null);
        private boolean awaitingClient;
        private @Nullable ScheduledFuture<?> timer;
        private boolean ended;

        Stream(Reply.NonBlockingSource source, HttpResponseWriter writer, Runnable closeWriter) {
            this.closeWriter = closeWriter;
            this.source = source;
            this.writer = writer;
        }

        /// Queues the stream for the next round.
        void ready() {
            if (queued.compareAndSet(false, true)) {
                ready.add(this);
                schedule();
            }
        }

        void write() {
            queued.set(false);
            if (ended || awaitingClient) {
                return;
            }
            if (!consumed.isDone()) {
                writeWhenConsumed();
                return;
            }
            try {
                writeAvailable();
            } catch (RuntimeException broken) {
                LOG.error("A stream failed", broken);
                end();
                writer.close(new IOException("the body could not be written to its end", broken));
            }
        }

        private void writeAvailable() {
            List<Message> messages = new ArrayList<>();
            Reply.NonBlockingSource.State state = source.take(messages);
            // Armeria releases the buffer even if it refuses the write.
            if (!messages.isEmpty() && !tryWrite(messages)) {
                end();
                return;
            }
            if (!messages.isEmpty()) {
                consumed = writer.whenConsumed();
                pauseNanos = source.pauseNanos();
            }
            switch (state) {
                case WAITING -> scheduleWrite();
                case MORE -> writeWhenConsumed();
                case ENDED -> {
                    end();
                    closeWriter.run();
                }
            }
        }

        private boolean tryWrite(List<Message> messages) {
            return MessageBuffers.isLarge(messages)
                    ? MessageBuffers.slices(messages).stream().allMatch(writer::tryWrite)
                    : writer.tryWrite(joined(messages));
        }

        private void writeWhenConsumed() {
            awaitingClient = true;
            var _ =
                    consumed.whenCompleteAsync(
                            (_, left) -> {
                                awaitingClient = false;
                                if (left == null) {
                                    writeAlone(this);
                                } else {
                                    end();
                                }
                            },
                            loop);
        }

        private void scheduleWrite() {
            long nanos = source.nanosToNext();
            if (nanos == Long.MAX_VALUE) {
                return;
            }
            // The end of a watch can move forward.
            if (timer != null && timer.getDelay(TimeUnit.NANOSECONDS) - TIMER_SLACK_NANOS > nanos) {
                timer.cancel(false);
                timer = null;
            }
            if (timer == null) {
                timer =
                        loop.schedule(
                                () -> {
                                    timer = null;
                                    writeAlone(this);
                                },
                                nanos,
                                TimeUnit.NANOSECONDS);
            }
        }

        /// Releases everything, in particular the timer, which would keep the source in memory for
        /// minutes.
        private void end() {
            if (!ended) {
                ended = true;
                source.close();
                if (timer != null) {
                    timer.cancel(false);
                }
            }
        }
    }

    /// Distributes the watch streams of one event loop over several batchers, whose rounds are
    /// staggered. If all streams were written at once, the last one would wait for all others, and
    /// so would everything else that needs the processor.
    ///
    /// Threads: any.
    static final class WatchWriteScheduler {
        private static final int BATCHERS = 8;

        /// The number of consecutive streams that share a batcher, and thus a wake-up and a buffer.
        private static final int STREAMS_IN_A_ROW = 16;

        private final List<WatchWriteBatcher> batchers;
        private final WatchWriteBatcher unpaced;
        private final AtomicInteger opened = new AtomicInteger();

        WatchWriteScheduler(EventLoop loop) {
            unpaced = new WatchWriteBatcher(loop, 0);
            batchers =
                    IntStream.range(0, BATCHERS)
                            .mapToObj(
                                    index -> new WatchWriteBatcher(loop, (double) index / BATCHERS))
                            .toList();
        }

        /// Writes a source until it ends or the client disconnects.
        void open(Reply.NonBlockingSource source, HttpResponseWriter writer, Runnable end) {
            WatchWriteBatcher batcher =
                    source.isPaced()
                            ? batchers.get(
                                    Math.floorMod(
                                            opened.getAndIncrement() / STREAMS_IN_A_ROW, BATCHERS))
                            : unpaced;
            batcher.open(source, writer, end);
        }
    }
}
