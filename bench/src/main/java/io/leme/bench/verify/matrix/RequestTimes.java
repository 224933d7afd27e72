package io.leme.bench.verify.matrix;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/// When the requests of one client were due, and when they succeeded, in nanoseconds.
///
/// A request is *served* if it succeeds within [#PATIENCE]. An *outage* begins with a request that
/// is not, and lasts until all are served for [#STEADY]. So a client that still sends every third
/// request to a hung member has one long outage, and not many short ones.
///
/// Thread-safe.
final class RequestTimes {
    static final Duration PATIENCE = Duration.ofSeconds(1);
    static final Duration STEADY = Duration.ofSeconds(3);

    private final List<Request> requests = new ArrayList<>();

    /// A request that fails is one that never succeeds.
    static final class Request {
        private final long due;
        private volatile long latency = Long.MAX_VALUE;

        private Request(long due) {
            this.due = due;
        }

        void succeed(long now) {
            latency = Math.max(0, now - due);
        }

        private long waited(long now) {
            return Math.min(latency, now - due);
        }

        private boolean isServed() {
            return latency <= PATIENCE.toNanos();
        }
    }

    private record Outage(long from, long to) {}

    /// @param due not before that of the previous request
    synchronized Request add(long due) {
        requests.add(new Request(due));
        return requests.getLast();
    }

    /// The longest outage since `from`, or the longest wait of a served request.
    synchronized Duration longestOutage(long from, long now) {
        LongStream outages =
                outages(now).stream().mapToLong(each -> each.to - Math.max(each.from, from));
        return Duration.ofNanos(LongStream.concat(outages, servedSince(from)).reduce(0, Math::max));
    }

    /// Whether a request has succeeded since `from`, and the last outage is over.
    synchronized boolean isSteady(long from, long now) {
        return requests.stream()
                        .anyMatch(each -> each.due >= from && each.latency <= now - each.due)
                && outages(now).stream().allMatch(each -> now - each.to >= STEADY.toNanos());
    }

    /// The median latency of the served requests since `from`; NaN if there are none.
    synchronized double median(long from) {
        long[] sorted = servedSince(from).sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (double) sorted[sorted.length / 2];
    }

    private LongStream servedSince(long from) {
        return requests.stream()
                .filter(each -> each.due >= from && each.isServed())
                .mapToLong(each -> each.latency);
    }

    /// A request that is not served stands for the time until it or a later one succeeds.
    private List<Outage> outages(long now) {
        var outages = new ArrayList<Outage>();
        long nextSuccess = now;
        for (Request request : requests.reversed()) {
            nextSuccess = Math.min(nextSuccess, request.due + request.waited(now));
            if (request.waited(now) > PATIENCE.toNanos()) {
                boolean continued =
                        !outages.isEmpty()
                                && outages.getLast().from - nextSuccess < STEADY.toNanos();
                outages.add(
                        new Outage(request.due, continued ? outages.removeLast().to : nextSuccess));
            }
        }
        return outages;
    }
}
