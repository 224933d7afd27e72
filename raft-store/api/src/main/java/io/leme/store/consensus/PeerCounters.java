package io.leme.store.consensus;

import io.leme.store.base.Histogram;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/// Counters of the messages between this member and one other, since the start of this one. Bytes
/// are those of messages before TLS, without headers.
///
/// Threads: any.
public final class PeerCounters {
    private static final double FIRST_ROUND_TRIP_SECONDS = 0.0001;
    private static final int ROUND_TRIP_BUCKETS = 16;

    private final LongAdder sentMessages = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder sentFailures = new LongAdder();
    private final LongAdder receivedFailures = new LongAdder();
    private final LongAdder disconnections = new LongAdder();
    private final Histogram roundTrips =
            new Histogram(FIRST_ROUND_TRIP_SECONDS, ROUND_TRIP_BUCKETS);
    private final Transfers sentSnapshots = new Transfers();
    private final Transfers receivedSnapshots = new Transfers();
    private volatile boolean active;

    /// Transfers of the whole state in one direction.
    public static final class Transfers {
        private static final double FIRST_SECONDS = 0.1;
        private static final int BUCKETS = 10;

        private final AtomicInteger running = new AtomicInteger();
        private final LongAdder successes = new LongAdder();
        private final LongAdder failures = new LongAdder();
        private final Histogram seconds = new Histogram(FIRST_SECONDS, BUCKETS);

        /// Each call is followed by one of [#ended].
        public void began() {
            running.incrementAndGet();
        }

        public void ended(boolean success, long nanos) {
            running.decrementAndGet();
            (success ? successes : failures).increment();
            if (success) {
                seconds.recordNanos(nanos);
            }
        }

        public int running() {
            return running.get();
        }

        public long successes() {
            return successes.sum();
        }

        public long failures() {
            return failures.sum();
        }

        /// Durations of the successful ones.
        public Histogram seconds() {
            return seconds;
        }
    }

    public void sent(long bytes) {
        sentMessages.increment();
        sentBytes.add(bytes);
    }

    public void received(long bytes) {
        receivedBytes.add(bytes);
    }

    public void sendingFailed() {
        sentFailures.increment();
    }

    public void receivingFailed() {
        receivedFailures.increment();
    }

    public void roundTrip(long nanos) {
        roundTrips.recordNanos(nanos);
    }

    public void setActive(boolean active) {
        this.active = active;
    }

    /// Called when a peer that should send messages sends none. Counts once until it is active
    /// again.
    public void disconnected() {
        if (active) {
            active = false;
            disconnections.increment();
        }
    }

    public long sentMessages() {
        return sentMessages.sum();
    }

    public long sentBytes() {
        return sentBytes.sum();
    }

    public long receivedBytes() {
        return receivedBytes.sum();
    }

    /// Calls without a reply, and messages to a follower without a reply for an election timeout.
    public long sentFailures() {
        return sentFailures.sum();
    }

    /// Streams and calls that were cancelled.
    public long receivedFailures() {
        return receivedFailures.sum();
    }

    public long disconnections() {
        return disconnections.sum();
    }

    /// Round trips, in seconds, of heartbeats that this member sent as leader.
    public Histogram roundTrips() {
        return roundTrips;
    }

    /// Whether this member and the peer exchange messages. Only a leader and its followers do.
    public boolean isActive() {
        return active;
    }

    public Transfers sentSnapshots() {
        return sentSnapshots;
    }

    public Transfers receivedSnapshots() {
        return receivedSnapshots;
    }
}
