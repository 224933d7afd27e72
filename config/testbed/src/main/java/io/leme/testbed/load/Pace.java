package io.leme.testbed.load;

/// Timing of requests: a closed or an open loop.
public sealed interface Pace {
    /// Distribution of the requests of an open loop in time.
    enum Arrivals {
        /// At equal intervals, with a resolution of 1 ms.
        EVEN,
        /// Independent of each other, as those of many clients are: a Poisson process.
        RANDOM
    }

    /// Always `inFlight` requests in flight: the next one starts when one ends.
    ///
    /// @param inTurn whether each request goes to the next connection, as with etcd's own client,
    ///   and not to the connection of the request that has ended
    record ClosedLoop(int inFlight, boolean inTurn) implements Pace {
        public ClosedLoop(int inFlight) {
            this(inFlight, false);
        }

        public ClosedLoop {
            if (inFlight < 1 || inFlight > 100_000) {
                throw new IllegalArgumentException(
                        "1 to 100000 requests in flight, not " + inFlight);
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
    }
}
