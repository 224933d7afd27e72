package io.leme.bench.follow;

import io.leme.testbed.load.WatchResponseParser;
import io.leme.testbed.load.WatchStreams;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// Counts the events of a watcher, and measures the time from the acknowledgement of each revision
/// to its event. An event that comes first has no lag.
///
/// Thread-safe.
final class RevisionLags implements WatchStreams.Listener {
    private final Map<Long, Long> acknowledgedNanos = new HashMap<>();
    private final Histogram lagNanos = new Histogram(3);
    private long arrivedRevision;
    private long events;
    private @Nullable Throwable failure;

    synchronized void acknowledged(long revision, long nanos) {
        if (revision <= arrivedRevision) {
            lagNanos.recordValue(0);
        } else {
            acknowledgedNanos.put(revision, nanos);
        }
    }

    synchronized void arrived(long revision, long nanos) {
        arrivedRevision = revision;
        events++;
        Long since = acknowledgedNanos.remove(revision);
        if (since != null) {
            lagNanos.recordValue(Math.max(0, nanos - since));
        }
    }

    @Override
    public void received(int stream, WatchResponseParser parser) {
        for (int i = 0; i < parser.events(); i++) {
            arrived(parser.revision(i), System.nanoTime());
        }
    }

    @Override
    public synchronized void failed(Throwable cause) {
        failure = cause;
    }

    /// Whether all acknowledged revisions have arrived, and at least that many events.
    synchronized boolean isComplete(long leastEvents) throws IOException {
        if (failure != null) {
            throw new IOException("the watch has failed: " + failure.getMessage(), failure);
        }
        return acknowledgedNanos.isEmpty() && events >= leastEvents;
    }

    synchronized double millis(double percentile) {
        return lagNanos.getValueAtPercentile(percentile) / 1e6;
    }
}
