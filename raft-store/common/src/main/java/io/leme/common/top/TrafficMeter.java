package io.leme.common.top;

import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Counts traffic by prefix and client, for each [KeyGrouping] that was read in the last two
/// minutes. Rates cover the present period of 5 s and the one before.
///
/// A caller asks [#isCounting], then draws a [#sample], and only then builds the arguments of
/// [#add], which takes a lock. In each period the first 500 occurrences of a kind are all counted,
/// then 500 of every second one, then of every fourth, and so on. So the work grows with the
/// logarithm of the traffic.
///
/// Threads: any. The meter has none.
public final class TrafficMeter {
    /// How long a grouping is counted after it was last read.
    public static final Duration INTEREST = Duration.ofMinutes(2);

    /// One more takes the place of the one that was read longest ago.
    public static final int MAX_GROUPINGS = 4;

    private static final long PERIOD_NANOS = Duration.ofSeconds(5).toNanos();
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int SAMPLES_PER_STRIDE = 500;
    private static final int MAX_STRIDE = 1 << 20;

    /// One of this size is always counted, because missing it would distort the bytes.
    private static final long LARGE_BYTES = 64 << 10;

    private final LongSupplier nanos;
    private final Supplier<RandomGenerator> random;
    private final Map<TrafficKind, Sampling> samplings = new EnumMap<>(TrafficKind.class);

    /// In the order in which they were last read.
    private final Map<KeyGrouping, Window> windows = new LinkedHashMap<>();

    private long periodStartNanos;
    private volatile boolean counting;

    private static final class Sampling {
        volatile int stride = 1;
        int samples;
    }

    private static final class Window {
        long startNanos;
        long readNanos;
        Map<TrafficKind, TrafficCounts> earlier = Map.of();
        Map<TrafficKind, TrafficCounts> present = new EnumMap<>(TrafficKind.class);

        Window(long startNanos) {
            this.startNanos = startNanos;
        }
    }

    /// @param nanos a monotonic clock
    /// @param random the generator for the calling thread
    public TrafficMeter(LongSupplier nanos, Supplier<RandomGenerator> random) {
        this.nanos = nanos;
        this.random = random;
        this.periodStartNanos = nanos.getAsLong();
        for (TrafficKind kind : TrafficKind.values()) {
            samplings.put(kind, new Sampling());
        }
    }

    /// Costs one volatile read.
    public boolean isCounting() {
        return counting;
    }

    /// Draws whether an occurrence is counted.
    ///
    /// @return its weight for [#add], or 0 if it is skipped
    public int sample(TrafficKind kind, long bytes) {
        int stride = sampling(kind).stride;
        if (stride == 1 || bytes >= LARGE_BYTES) {
            return 1;
        }
        return random.get().nextInt(stride) == 0 ? stride : 0;
    }

    /// @param key a key, or the common prefix of a range
    /// @param weight from [#sample]
    public synchronized void add(
            TrafficKind kind, String key, ClientName client, int weight, long bytes) {
        advance(nanos.getAsLong());
        Sampling sampling = sampling(kind);
        int stride = sampling.stride;
        if (weight == stride && ++sampling.samples == SAMPLES_PER_STRIDE) {
            sampling.samples = 0;
            sampling.stride = Math.min(2 * stride, MAX_STRIDE);
        }
        windows.forEach((grouping, window) -> {
            Optional<String> group = grouping.groupOf(key);
            if (group.isPresent()) {
                window.present
                        .computeIfAbsent(kind, absent -> new TrafficCounts())
                        .add(group.get(), client, weight, bytes);
            }
        });
    }

    /// The present rates. The first read of a grouping starts to count it, and is empty.
    public synchronized Traffic read(KeyGrouping grouping) {
        long now = nanos.getAsLong();
        advance(now);
        Window known = windows.remove(grouping);
        if (windows.size() == MAX_GROUPINGS) {
            windows.remove(windows.keySet().iterator().next());
        }
        Window window = known == null ? new Window(now) : known;
        window.readNanos = now;
        windows.put(grouping, window);
        counting = true;
        double seconds = (now - window.startNanos) / NANOS_PER_SECOND;
        return Traffic.of(
                seconds,
                kind ->
                        rates(window.earlier.get(kind), seconds)
                                .plus(rates(window.present.get(kind), seconds)));
    }

    private static Ranking rates(@Nullable TrafficCounts counts, double seconds) {
        return counts == null || seconds == 0 ? Ranking.NONE : counts.ratesOver(seconds);
    }

    /// Begins the period of `now`, and drops the groupings that nobody reads any more.
    private void advance(long now) {
        long periods = (now - periodStartNanos) / PERIOD_NANOS;
        if (periods == 0) {
            return;
        }
        periodStartNanos += periods * PERIOD_NANOS;
        windows.values().removeIf(window -> now - window.readNanos > INTEREST.toNanos());
        counting = !windows.isEmpty();
        long earlierStartNanos = periodStartNanos - PERIOD_NANOS;
        for (Window window : windows.values()) {
            window.earlier = periods == 1 ? window.present : Map.of();
            window.present = new EnumMap<>(TrafficKind.class);
            if (earlierStartNanos - window.startNanos > 0) {
                window.startNanos = earlierStartNanos;
            }
        }
        for (Sampling sampling : samplings.values()) {
            sampling.stride = 1;
            sampling.samples = 0;
        }
    }

    private Sampling sampling(TrafficKind kind) {
        return Objects.requireNonNull(samplings.get(kind));
    }

    /// One kind of traffic in one period, under one [KeyGrouping]. Pairs have a sketch of their
    /// own, because they are too many to give the rows of a prefix with many clients, or of a
    /// client with many prefixes.
    ///
    /// Threads: one at a time.
    private static final class TrafficCounts {
        private final HeavyHitters<String> prefixes = new HeavyHitters<>(RowLimit.MAX_ROWS);
        private final HeavyHitters<ClientName> clients = new HeavyHitters<>(RowLimit.MAX_ROWS);
        private final HeavyHitters<Ranking.Pair> pairs = new HeavyHitters<>(RowLimit.MAX_ROWS);
        private boolean sampled;

        /// @param weight the number of occurrences for which this one stands
        void add(String prefix, ClientName client, int weight, long bytes) {
            prefixes.add(prefix, weight, weight * bytes);
            clients.add(client, weight, weight * bytes);
            pairs.add(new Ranking.Pair(prefix, client), weight, weight * bytes);
            sampled |= weight > 1;
        }

        Ranking ratesOver(double seconds) {
            double factor = 1 / seconds;
            Amount error =
                    prefixes.error().bytes() > clients.error().bytes()
                            ? prefixes.error()
                            : clients.error();
            return new Ranking(
                    rates(prefixes, factor),
                    rates(clients, factor),
                    rates(pairs, factor),
                    Optional.of(
                            new Ranking.Summary(
                                    prefixes.total().times(factor), error.times(factor), sampled)));
        }

        private static <K> Map<K, Amount> rates(HeavyHitters<K> sketch, double factor) {
            Map<K, Amount> rates = sketch.amounts();
            rates.replaceAll((item, amount) -> amount.times(factor));
            return rates;
        }
    }
}
