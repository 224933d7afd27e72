package io.leme.store.ratis.append;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// Measures the time that an entry spends in the network, by empty calls to other members. Entries
/// can't show it, because they also wait for disks and processors.
///
/// Members are only called while somebody asks for the result. A round trip is the shortest of the
/// last few, because the others have waited for a processor.
///
/// Threads: one ticks, any reads.
public final class NetworkDelay {
    static final int SAMPLES = 3;
    static final Duration INTERVAL = Duration.ofMillis(250);

    /// A steady round trip is measured less often, because under a light load these calls are a
    /// noticeable part of all messages.
    static final Duration STEADY_INTERVAL = Duration.ofSeconds(1);

    /// A round trip counts as steady if it is at most 1.5 times the shortest one plus this.
    private static final Duration JITTER = Duration.ofMillis(3);

    /// A member that is down, or of an older release, is rarely called.
    static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final Ticker ticker;
    private final Supplier<Route> route;
    private final LongFunction<CompletableFuture<?>> call;
    private final Map<Long, Samples> members = new ConcurrentHashMap<>();
    private volatile boolean wanted;
    private volatile long nanos;

    /// The way of an entry: `trips` round trips to the nearest `needed` of these members.
    public record Route(List<Long> members, int needed, int trips) {}

    /// @param call makes an empty call to a member
    public NetworkDelay(
            Ticker ticker, Supplier<Route> route, LongFunction<CompletableFuture<?>> call) {
        this.ticker = ticker;
        this.route = route;
        this.call = call;
    }

    /// The latest result; 0 while there is none.
    public long nanos() {
        if (!wanted) {
            wanted = true;
        }
        return nanos;
    }

    /// Called on every tick.
    public void check() {
        if (!wanted) {
            return;
        }
        wanted = false;
        Route now = route.get();
        members.keySet().retainAll(now.members());
        long[] sorted = now.members().stream().mapToLong(this::measure).sorted().toArray();
        long farthest = now.needed() == 0 ? UNKNOWN : sorted[now.needed() - 1];
        nanos = farthest == UNKNOWN ? 0 : now.trips() * farthest;
    }

    /// Returns the round trip so far, and calls the member if that is due.
    private long measure(long member) {
        Samples samples = members.computeIfAbsent(member, _ -> new Samples(ticker.nanos()));
        long begunNanos = ticker.nanos();
        if (samples.begin(begunNanos)) {
            var _ =
                    call.apply(member)
                            .whenComplete((_, failure) ->
                                    samples.end(begunNanos, ticker.nanos(), failure == null));
        }
        return samples.shortest();
    }

    private static final class Samples {
        private final long[] roundTrips = new long[SAMPLES];
        private int next;
        private boolean calling;
        private long dueNanos;

        Samples(long nowNanos) {
            dueNanos = nowNanos;
            Arrays.fill(roundTrips, UNKNOWN);
        }

        /// @return false when no call is due
        synchronized boolean begin(long nowNanos) {
            if (calling || nowNanos - dueNanos < 0) {
                return false;
            }
            calling = true;
            return true;
        }

        synchronized void end(long begunNanos, long nowNanos, boolean answered) {
            calling = false;
            if (answered) {
                long latest = nowNanos - begunNanos;
                boolean complete = roundTrips[next] != UNKNOWN;
                roundTrips[next] = latest;
                next = (next + 1) % SAMPLES;
                boolean steady = complete && latest <= shortest() * 3 / 2 + JITTER.toNanos();
                dueNanos = begunNanos + (steady ? STEADY_INTERVAL : INTERVAL).toNanos();
            } else {
                Arrays.fill(roundTrips, UNKNOWN);
                dueNanos = begunNanos + AFTER_FAILURE.toNanos();
            }
        }

        synchronized long shortest() {
            return Arrays.stream(roundTrips).min().orElseThrow();
        }
    }
}
