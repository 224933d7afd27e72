package io.leme.store.archive.writer;

import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.Timeline;
import io.leme.store.base.Ticker;
import io.leme.store.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The progress and the failures of archiving, for metrics and the log. Thread-safe.
public final class ArchiveProgress {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveProgress.class);
    private static final long WARN_EVERY_MILLIS = Duration.ofMinutes(1).toMillis();

    private final ArchiveSource source;
    private final InstantSource clock;
    private final Ticker ticker;
    private final long startNanos;
    private final AtomicLong clockJumps = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong gaps = new AtomicLong();
    private final AtomicLong writtenBytes = new AtomicLong();

    /// When each of the few activities that are failing was last logged.
    private final Map<String, Long> warnedMillis = new ConcurrentHashMap<>();

    private volatile long archivedIndex = -1;
    private volatile long caughtUpMillis;
    private volatile long holdLogUntilMillis;
    private volatile boolean restorable = true;
    private volatile @Nullable Head head;
    private volatile boolean finished;

    ArchiveProgress(ArchiveSource source, InstantSource clock, Ticker ticker) {
        this.source = source;
        this.clock = clock;
        this.ticker = ticker;
        this.startNanos = ticker.nanos();
    }

    public void register(Metrics metrics) {
        metrics.gauge(
                "leme_archive_lag_seconds",
                "Age of the oldest entry that the leader has not archived; 0 on followers.",
                () -> lagMillis() / 1e3);
        metrics.gauge(
                "leme_archive_complete_timestamp_seconds",
                "Time up to which the archive is known to have every write.",
                () -> ofHead(Head::completeMillis));
        metrics.gauge(
                "leme_archive_oldest_timestamp_seconds",
                "Time of the oldest base, from which moments can be restored.",
                () -> ofHead(known -> known.bases().getFirst().timeMillis()));
        metrics.gauge(
                "leme_archive_last_base_timestamp_seconds",
                "Time of the newest base.",
                () -> ofHead(known -> known.bases().getLast().timeMillis()));
        metrics.gauge(
                "leme_archive_restorable",
                "0 if the leader's last check could not show that the last moment can be restored.",
                () -> isRestorable() ? 1 : 0);
        metrics.counter(
                "leme_archive_clock_jumps",
                "Jumps of the cluster's clock that the leader has recorded.",
                this::clockJumps);
        metrics.counter(
                "leme_archive_failures",
                "Failed attempts to read, write or delete pieces.",
                this::failures);
        metrics.counter(
                "leme_archive_gaps",
                "Times that the archive could not be continued from its end, or had lost pieces.",
                this::gaps);
        metrics.counter(
                "leme_archive_written_bytes",
                "Bytes of the pieces that were written.",
                writtenBytes::get);
    }

    private double ofHead(ToLongFunction<Head> millis) {
        Head known = head;
        return known == null ? 0 : millis.applyAsLong(known) / 1e3;
    }

    /// An upper bound, which keeps growing while the bucket hangs.
    long lagMillis() {
        boolean behind = source.leaderTerm().isPresent() && source.appliedIndex() > archivedIndex;
        return behind ? Math.max(0, uptimeMillis() - caughtUpMillis) : 0;
    }

    long failures() {
        return failures.get();
    }

    long gaps() {
        return gaps.get();
    }

    long clockJumps() {
        return clockJumps.get();
    }

    boolean isRestorable() {
        return restorable || source.leaderTerm().isEmpty();
    }

    void restorable(boolean shown) {
        restorable = shown;
    }

    void clockJumped(int times) {
        if (times > 0) {
            clockJumps.addAndGet(times);
            LOG.warn(
                    "archive: the clock has jumped; where it has skipped or repeated times,"
                            + " moments are restored by their revisions");
        }
    }

    /// Whether this process has ever found or written a head of the timeline.
    boolean hasSeen(Timeline timeline) {
        Head known = head;
        return known != null && known.name().timeline().equals(timeline);
    }

    /// The timeline of the last head that this process has found or written, until [#finished].
    Optional<Timeline> unfinished() {
        return Optional.ofNullable(finished ? null : head).map(known -> known.name().timeline());
    }

    void finished() {
        finished = true;
    }

    /// Lets the log keep what it keeps now for so long, whatever is archived meanwhile.
    void holdLog(Duration time) {
        holdLogUntilMillis = uptimeMillis() + time.toMillis();
    }

    long uptimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - startNanos);
    }

    long nowMillis() {
        return clock.millis();
    }

    /// The archive has the entries up to `index`, so the log need not keep them.
    void archived(long index) {
        archivedIndex = index;
        if (uptimeMillis() >= holdLogUntilMillis) {
            source.log().keepAfter(index);
        }
    }

    /// This member has nothing left to archive of what it had applied at that uptime.
    void caughtUp(long millis) {
        caughtUpMillis = millis;
    }

    /// The archive has this head.
    void saw(Head latest) {
        head = latest;
        finished = false;
    }

    void wrote(long bytes) {
        writtenBytes.addAndGet(bytes);
    }

    void gap() {
        gaps.incrementAndGet();
    }

    /// Work that may fail.
    interface Attempt {
        void run() throws IOException;
    }

    /// Counts a failure, and logs it at most once a minute. The archive never stops a member.
    ///
    /// @param activity a constant, such as `writing a base`
    void attempt(String activity, Attempt attempt) {
        try {
            attempt.run();
            if (warnedMillis.remove(activity) != null) {
                LOG.info("archive: {} works again", activity);
            }
        } catch (IOException | RuntimeException failure) {
            failures.incrementAndGet();
            LOG.debug("archive: {} failed", activity, failure);
            long now = uptimeMillis();
            if (now - warnedMillis.getOrDefault(activity, -WARN_EVERY_MILLIS)
                    >= WARN_EVERY_MILLIS) {
                warnedMillis.put(activity, now);
                LOG.warn(
                        "archive: {} failed, and is tried again: {}", activity, failure.toString());
            }
        }
    }
}
