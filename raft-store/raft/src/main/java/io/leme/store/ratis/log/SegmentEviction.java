package io.leme.store.ratis.log;

import io.leme.store.base.Ticker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Evicts closed segments from the page cache while the log grows quickly, so that new segments
/// reuse their pages. In a virtual machine, a write to pages that the host has yet to supply takes
/// three times as long.
///
/// A log that grows slowly stays cached, because a restart reads all of it.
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

    private record Closed(Segment segment, long nanos) {}

    public SegmentEviction(Path directory, Ticker ticker) {
        this(directory, ticker, PageCache::evict);
    }

    SegmentEviction(Path directory, Ticker ticker, Consumer<Path> evict) {
        this.directory = directory;
        this.ticker = ticker;
        this.evict = evict;
    }

    /// Called after a segment was created or closed. Works on a thread of its own, because an
    /// eviction takes milliseconds.
    public void start() {
        Thread.ofPlatform().daemon().name("log-eviction").start(this::run);
    }

    synchronized void run() {
        try {
            Segment.in(directory).reversed().stream()
                    .filter(segment -> segment.last().isPresent())
                    .findFirst()
                    .ifPresent(this::keep);
        } catch (IOException unlisted) {
            LOG.debug("cannot list the segments of the log", unlisted);
        }
    }

    private void keep(Segment newest) {
        if (!kept.isEmpty() && kept.getLast().segment.equals(newest)) {
            return;
        }
        kept.addLast(new Closed(newest, ticker.nanos()));
        if (kept.size() > KEPT_SEGMENTS) {
            Closed oldest = kept.removeFirst();
            if (ticker.nanos() - oldest.nanos < QUICK.toNanos()) {
                evict.accept(oldest.segment.file());
            }
        }
    }
}
