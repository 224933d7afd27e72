package io.leme.common.top;

import java.util.Map;
import java.util.Optional;

/// One kind of traffic in one period, under one [KeyGrouping]. Pairs have a sketch of their own,
/// because they are too many to give the rows of a prefix with many clients, or of a client with
/// many prefixes.
///
/// Threads: one at a time.
final class TrafficCounts {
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
