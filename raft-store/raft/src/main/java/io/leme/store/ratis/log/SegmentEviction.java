package io.leme.store.ratis.log;

import io.leme.store.base.Ticker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Evicts closed segments from the page cache while the log grows quickly, so that new segments
/// reuse their pages. In a virtual machine, a write to pages that the host has yet to supply takes
/// three times as long.
///
/// A restart, the archive or a follower that is far behind then reads those segments from disk. So
/// a log that grows slowly stays cached.
///
/// Threads: any.
public final class SegmentEviction {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentEviction.class);

    /// The newest closed segments stay cached for a follower that is slightly behind.
    static final int KEPT_SEGMENTS = 3;

    /// A segment is evicted if the kept ones were all written within this time.
    static final Duration QUICK = Duration.ofSeconds(2);

    private final Path directory;
    private final Ticker ticker;
    private final Consumer<Path> evict;
    private final Deque<Closed> kept = new ArrayDeque<>();

    /// Runs evictions on one thread, which exits when idle. It queues one task and drops further
    /// ones, because each task handles all new segments.
    private final Executor thread =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(1),
                    Thread.ofPlatform().daemon().name("log-eviction").factory(),
                    new ThreadPoolExecutor.DiscardPolicy());

    private record Closed(Segment segment, long nanos) {}

    public SegmentEviction(Path directory, Ticker ticker) {
        this(directory, ticker, PageCache::evict);
    }

    SegmentEviction(Path directory, Ticker ticker, Consumer<Path> evict) {
        this.directory = directory;
        this.ticker = ticker;
        this.evict = evict;
    }

    /// Called after a segment was created or closed. Neither blocks nor fails.
    public void start() {
        try {
            thread.execute(this::run);
        } catch (OutOfMemoryError noThread) {
            LOG.debug("cannot start the thread that evicts segments", noThread);
        }
    }

    synchronized void run() {
        try {
            List<Segment> closed =
                    Segment.in(directory).stream()
                            .filter(segment -> segment.last().isPresent())
                            .toList();
            int known = kept.isEmpty() ? -1 : closed.indexOf(kept.getLast().segment);
            // After a start or a truncation, only the newest segment is known to be recent.
            closed.stream()
                    .skip(known >= 0 ? known + 1 : Math.max(0, closed.size() - 1))
                    .forEach(this::keep);
        } catch (IOException | UncheckedIOException unlisted) {
            LOG.debug("cannot list the segments of the log", unlisted);
        }
    }

    private void keep(Segment segment) {
        kept.addLast(new Closed(segment, ticker.nanos()));
        if (kept.size() > KEPT_SEGMENTS) {
            Closed oldest = kept.removeFirst();
            if (ticker.nanos() - oldest.nanos < QUICK.toNanos()) {
                evict.accept(oldest.segment.file());
            }
        }
    }
}
