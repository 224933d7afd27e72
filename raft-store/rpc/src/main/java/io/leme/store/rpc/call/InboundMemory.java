package io.leme.store.rpc.call;

import io.leme.store.base.BytePool;
import io.leme.store.base.StoreBudget;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// The memory for the requests of one connection. Belongs to the connection's event loop.
public final class InboundMemory {
    /// The limit of a JSON body is at least this, also with a small `--max-request-bytes`.
    public static final int MIN_JSON_BYTES = 4 << 20;

    /// A request has stalled if fewer bytes than this arrive within [Limits#patience]. A deadline
    /// for the whole request would end all requests of a burst that share a slow link.
    private static final int PROGRESS_BYTES = 16 << 10;

    private static final int CHECKS_PER_PATIENCE = 4;

    private final Limits limits;
    private final BytePool.Share share;

    /// The limits that all connections of a port share.
    ///
    /// @param patience time that a request may stall while others are refused
    public record Limits(BytePool pool, int maxMessageBytes, Duration patience) {
        public static Limits standard(int maxMessageBytes) {
            return new Limits(
                    new BytePool(StoreBudget.ofHeap().requestBytes()),
                    maxMessageBytes,
                    Duration.ofSeconds(3));
        }
    }

    public InboundMemory(Limits limits) {
        this.limits = limits;
        this.share = limits.pool().newShare();
    }

    /// The largest body in JSON: room for the largest message in base64.
    public int maxJsonBytes() {
        return Math.clamp(limits.maxMessageBytes() / 2 * 3L, MIN_JSON_BYTES, Integer.MAX_VALUE);
    }

    public int maxMessageBytes() {
        return limits.maxMessageBytes();
    }

    /// @param evict ends the request, if it stalls while others are refused
    public Upload begin(ScheduledExecutorService loop, Runnable evict) {
        return new Upload(loop, evict);
    }

    /// The memory of one request.
    public final class Upload implements AutoCloseable {
        private final BytePool.Claim claim = share.newClaim();
        private final Future<?> check;
        private final long refusalsAtStart = limits.pool().refusals();
        private long bytesSinceProgress;
        private long checksSinceProgress;

        private Upload(ScheduledExecutorService loop, Runnable evict) {
            long nanos = limits.patience().toNanos() / CHECKS_PER_PATIENCE;
            this.check =
                    loop.scheduleWithFixedDelay(
                            () -> evictIfNeeded(evict), nanos, nanos, TimeUnit.NANOSECONDS);
        }

        private void evictIfNeeded(Runnable evict) {
            boolean stalled = ++checksSinceProgress >= CHECKS_PER_PATIENCE;
            if (stalled && limits.pool().refusals() > refusalsAtStart) {
                close();
                evict.run();
            }
        }

        public boolean tryGrow(long bytes) {
            return claim.tryGrow(bytes);
        }

        /// Has to be called for each part of the request that arrives.
        public void received(long bytes) {
            bytesSinceProgress += bytes;
            if (bytesSinceProgress >= PROGRESS_BYTES) {
                bytesSinceProgress = 0;
                checksSinceProgress = 0;
            }
        }

        /// The request has arrived, and keeps its memory until it is closed.
        public void complete() {
            check.cancel(false);
        }

        @Override
        public void close() {
            complete();
            claim.close();
        }
    }
}
