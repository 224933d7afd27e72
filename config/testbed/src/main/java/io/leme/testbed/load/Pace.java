package io.leme.testbed.load;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Timing of requests: a closed or an open loop.
public sealed interface Pace {

    int maxInFlight();

    /// Distribution of the requests of an open loop in time.
    enum Arrivals {
        /// At equal intervals, with a resolution of 1 ms, because a wake-up for each of many
        /// thousand requests would cost more than the requests.
        EVEN,
        /// Independent of each other, as those of many clients are: a Poisson process.
        RANDOM
    }

    /// Always `maxInFlight` requests in flight: the next one starts when one ends.
    ///
    /// @param inTurn whether each request goes to the next connection, as with etcd's own client,
    ///   and not to the connection of the request that has ended
    record ClosedLoop(int maxInFlight, boolean inTurn) implements Pace {
        public ClosedLoop(int maxInFlight) {
            this(maxInFlight, false);
        }

        public ClosedLoop {
            if (maxInFlight < 1 || maxInFlight > 100_000) {
                throw new IllegalArgumentException(
                        "1 to 100000 requests in flight, not " + maxInFlight);
            }
        }
    }

    /// `perSecond` requests a second, regardless of the responses. At most `maxInFlight` are in
    /// flight; the time that a request waits for its turn counts as latency.
    record OpenLoop(double perSecond, int maxInFlight, Arrivals arrivals) implements Pace {
        public OpenLoop(double perSecond, int maxInFlight) {
            this(perSecond, maxInFlight, Arrivals.EVEN);
        }

        public OpenLoop {
            if (!(perSecond > 0) || maxInFlight < 1) {
                throw new IllegalArgumentException(
                        "an open loop needs a rate above 0 and at least one request in flight");
            }
        }

        /// Yields the time at which each request is due. The seed is fixed, so that all servers get
        /// the same bursts.
        LongSupplier dueTimes(long begin) {
            var random = new SplittableRandom(1);
            var next = new AtomicLong();
            return switch (arrivals) {
                case EVEN ->
                        () ->
                                begin
                                        + MILLISECONDS.toNanos(
                                                (long) (next.getAndIncrement() * 1e3 / perSecond));
                case RANDOM ->
                        () ->
                                begin
                                        + next.getAndAdd(
                                                (long)
                                                        (random.nextExponential()
                                                                * 1e9
                                                                / perSecond));
            };
        }
    }
}
