package io.leme.store.rpc.call;

import io.grpc.Status;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.LeaderView;
import io.leme.store.error.StoreError;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// The open streams of clients. They are ended when the server stops or steps aside; a stream whose
/// client requires a leader (metadata `hasleader`) also ends when there has been no leader for
/// three election timeouts.
public final class OpenStreams {
    private final LeaderView leadership;
    private final Ticker ticker;
    private final Supplier<Staleness> staleness;
    private final long leaderTimeoutNanos;
    private final Set<Stream> streams = ConcurrentHashMap.newKeySet();
    private volatile long leaderSeenAtNanos;

    /// A stream that the server can end, on any thread.
    public interface Stream {
        boolean isOpen();

        void end(Status status);

        boolean requiresLeader();

        /// Called repeatedly while the data of this member is not current.
        default void endIfStale() {}

        /// Called repeatedly, for a stream whose permissions are not checked with each message.
        default void endIfRevoked() {}
    }

    public OpenStreams(
            LeaderView leadership,
            Ticker ticker,
            Duration electionTimeout,
            Supplier<Staleness> staleness) {
        this.staleness = staleness;
        this.leadership = leadership;
        this.ticker = ticker;
        this.leaderTimeoutNanos = 3 * electionTimeout.toNanos();
        this.leaderSeenAtNanos = ticker.nanos();
    }

    public Staleness staleness() {
        return staleness.get();
    }

    public void add(Stream stream) {
        streams.add(stream);
    }

    /// Has to be called several times per election timeout.
    public void check() {
        streams.removeIf(stream -> !stream.isOpen());
        streams.forEach(Stream::endIfRevoked);
        if (staleness() != Staleness.CURRENT) {
            streams.forEach(Stream::endIfStale);
        }
        if (leadership.leader().isPresent()) {
            leaderSeenAtNanos = ticker.nanos();
        } else if (ticker.nanos() - leaderSeenAtNanos > leaderTimeoutNanos) {
            Status status = Statuses.of(StoreError.NO_LEADER);
            streams.stream().filter(Stream::requiresLeader).forEach(stream -> stream.end(status));
        }
    }

    public void endAll(StoreError reason) {
        Status status = Statuses.of(reason);
        streams.forEach(stream -> stream.end(status));
    }
}
