package io.leme.common.top;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The rates of one kind of traffic. The maps must not be changed.
///
/// @param pairs what one client did in one prefix
/// @param summary empty where it would tell about prefixes that the reader may not see
public record Ranking(
        Map<String, Amount> prefixes,
        Map<ClientName, Amount> clients,
        Map<Pair, Amount> pairs,
        Optional<Summary> summary) {

    /// No traffic.
    public static final Ranking NONE =
            new Ranking(
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Optional.of(new Summary(Amount.ZERO, Amount.ZERO, false)));

    /// A client in a prefix.
    public record Pair(String prefix, ClientName client) {}

    /// @param error the most that a prefix or a client has beyond its row, or without having one
    /// @param sampled whether the rates are estimated from a random sample
    public record Summary(Amount total, Amount error, boolean sampled) {
        Summary plus(Summary other) {
            return new Summary(
                    total.plus(other.total), error.plus(other.error), sampled || other.sampled);
        }
    }

    /// The traffic of both.
    public Ranking plus(Ranking other) {
        return new Ranking(
                sum(prefixes, other.prefixes),
                sum(clients, other.clients),
                sum(pairs, other.pairs),
                summary.flatMap(own -> other.summary.map(own::plus)));
    }

    private static <K> Map<K, Amount> sum(Map<K, Amount> first, Map<K, Amount> second) {
        Map<K, Amount> sum = new HashMap<>(first);
        second.forEach((item, amount) -> sum.merge(item, amount, Amount::plus));
        return sum;
    }

    /// The part for a reader who may see only some prefixes. It has no summary, and has clients
    /// only with what they did in those prefixes.
    public Ranking restrictedTo(Predicate<String> visible) {
        Map<String, Amount> seenPrefixes = new HashMap<>(prefixes);
        seenPrefixes.keySet().removeIf(visible.negate());
        Map<Pair, Amount> seenPairs = new HashMap<>(pairs);
        seenPairs.keySet().removeIf(pair -> !visible.test(pair.prefix()));
        Map<ClientName, Amount> seenClients = new HashMap<>();
        seenPairs.forEach((pair, rate) -> seenClients.merge(pair.client(), rate, Amount::plus));
        return new Ranking(seenPrefixes, seenClients, seenPairs, Optional.empty());
    }

    /// The heaviest rows of each map, in order.
    public Ranking limitedTo(RowLimit limit) {
        return new Ranking(
                limit.heaviest(prefixes, rate -> rate),
                limit.heaviest(clients, rate -> rate),
                limit.heaviest(pairs, rate -> rate),
                summary);
    }
}
