package io.leme.store.archive.writer;

import io.leme.store.archive.format.Head;
import io.leme.store.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How far the archive is, and what has gone wrong, for metrics and the log. Thread-safe.
public final class ArchiveProgress {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveProgress.class);
    private static final long WARN_EVERY_MILLIS = Duration.ofMinutes(1).toMillis();

    private final ArchiveSource source;
    private final InstantSource clock;
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong gaps = new AtomicLong();
    private final AtomicLong writtenBytes = new AtomicLong();

    /// When each of the few activities that are failing was last logged.
    private final Map<String, Long> warnedMillis = new ConcurrentHashMap<>();

    private volatile long archivedIndex = -1;
    private volatile long caughtUpMillis;
    private volatile @Nullable Head head;

    ArchiveProgress(ArchiveSource source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
        this.caughtUpMillis = clock.millis();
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
        metrics.counter(
                "leme_archive_failures",
                "Failed attempts to read, write or delete pieces.",
                this::failures);
        metrics.counter(
                "leme_archive_gaps",
                "Times that the archive could not be continued from its end.",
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
        return behind ? Math.max(0, nowMillis() - caughtUpMillis) : 0;
    }

    long failures() {
        return failures.get();
    }

    long gaps() {
        return gaps.get();
    }

    long nowMillis() {
        return clock.millis();
    }

    /// The archive has the entries up to `index`, so the log need not keep them.
    void archived(long index) {
        archivedIndex = index;
        source.log().keepAfter(index);
    }

    /// This member has nothing left to archive of what it had applied at that time.
    void caughtUp(long millis) {
        caughtUpMillis = millis;
    }

    /// The archive has this head.
    void saw(Head latest) {
        head = latest;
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
            long now = nowMillis();
            if (Math.abs(now - warnedMillis.getOrDefault(activity, 0L)) >= WARN_EVERY_MILLIS) {
                warnedMillis.put(activity, now);
                LOG.warn(
                        "archive: {} failed, and is tried again: {}", activity, failure.toString());
            }
        }
    }
}
