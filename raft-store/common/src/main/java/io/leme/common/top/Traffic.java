package io.leme.common.top;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// The rates that one or more meters have measured.
///
/// @param seconds the time over which the rates were measured
/// @param rankings one for each kind
public record Traffic(double seconds, Map<TrafficKind, Ranking> rankings) {
    public static Traffic of(double seconds, Function<TrafficKind, Ranking> ranking) {
        Map<TrafficKind, Ranking> rankings = new EnumMap<>(TrafficKind.class);
        for (TrafficKind kind : TrafficKind.values()) {
            rankings.put(kind, ranking.apply(kind));
        }
        return new Traffic(seconds, rankings);
    }

    public Ranking ranking(TrafficKind kind) {
        return Objects.requireNonNull(rankings.get(kind));
    }

    /// The sum of the rates, with the `seconds` of this one.
    public Traffic plus(Traffic other) {
        return of(seconds, kind -> ranking(kind).plus(other.ranking(kind)));
    }

    public Traffic map(UnaryOperator<Ranking> change) {
        return of(seconds, kind -> change.apply(ranking(kind)));
    }
}
