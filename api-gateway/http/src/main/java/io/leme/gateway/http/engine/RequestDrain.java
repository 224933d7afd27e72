package io.leme.gateway.http.engine;

import io.leme.gateway.config.ShutdownSettings;
import io.leme.gateway.http.Reply;
import io.leme.machinery.clock.WaitLimit;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the requests and streams in progress, so that a shutdown can wait for them.
///
/// Threads: any; one thread drains.
final class RequestDrain {
    private static final Logger LOG = LoggerFactory.getLogger(RequestDrain.class);

    /// Streams end at 200 a second at least, as in kube-apiserver.
    private static final long MAX_STREAM_PAUSE_NANOS = Duration.ofMillis(5).toNanos();

    private static final long POLL_NANOS = Duration.ofMillis(5).toNanos();

    private final Set<Reply.Source> streams = ConcurrentHashMap.newKeySet();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile boolean draining;

    /// Counts a request until [#leave] is called.
    ///
    /// @return false if it has to be refused. Otherwise the drain waits for it.
    boolean enter() {
        requests.incrementAndGet();
        return !draining;
    }

    void leave() {
        requests.decrementAndGet();
    }

    /// Registers a stream. During the drain it is stopped at once.
    void opened(Reply.Source stream) {
        streams.add(stream);
        if (draining) {
            stream.stop();
        }
    }

    void closed(Reply.Source stream) {
        streams.remove(stream);
    }

    /// Ends the streams, and returns when the requests have ended or their time is over.
    void drain(ShutdownSettings settings) {
        draining = true;
        var limit = new WaitLimit(settings.drainTimeout());
        stopStreams(settings.watchGracePeriod());
        while (requests.get() > 0 && !limit.isOver()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (requests.get() > 0 && settings.drainTimeout().isPositive()) {
            LOG.warn("Closing the port with {} requests in progress", requests.get());
        }
    }

    /// Spreads the ends over the period, because each client comes back to another server at once.
    private void stopStreams(Duration period) {
        List<Reply.Source> open = List.copyOf(streams);
        long pause = Math.min(MAX_STREAM_PAUSE_NANOS, period.toNanos() / Math.max(1, open.size()));
        var limit = new WaitLimit(period);
        long leftWhenDue = period.toNanos();
        for (Reply.Source stream : open) {
            while (limit.leftNanos() > leftWhenDue) {
                LockSupport.parkNanos(limit.leftNanos() - leftWhenDue);
            }
            stream.stop();
            leftWhenDue -= pause;
        }
    }
}
