package io.leme.gateway.history.store;

import io.leme.client.kv.ByteSequence;
import io.leme.client.top.Top;
import io.leme.client.top.TopQuery;
import io.leme.client.top.TopReport;
import io.leme.common.top.Amount;
import io.leme.common.top.ClientName;
import io.leme.common.top.KeyGrouping;
import io.leme.common.top.Ranking;
import io.leme.common.top.RowLimit;
import io.leme.common.top.SpaceUsage;
import io.leme.common.top.Traffic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A store's load report, converted to the types of the gateway's own counters.
///
/// @param missingMembers the ids of those that did not answer
public record StoreLoad(Traffic traffic, Optional<SpaceUsage> space, List<Long> missingMembers) {
    private static final double NANOS_PER_SECOND = 1e9;

    /// Asks for as many rows as the store gives, so that some can be removed.
    ///
    /// @throws StoreException with the code `UNIMPLEMENTED` for etcd
    public static StoreLoad read(Top store, TopRequestOptions options) {
        KeyGrouping grouping = options.grouping();
        var query =
                new TopQuery(
                        ByteSequence.wrap(KeyGrouping.bytes(grouping.prefix())),
                        grouping.depth(),
                        RowLimit.MAX_ROWS,
                        options.limit().byBytes(),
                        true);
        TopReport report = store.report(query);
        Traffic traffic =
                Traffic.of(
                        report.period().toNanos() / NANOS_PER_SECOND,
                        kind ->
                                ranking(
                                        switch (kind) {
                                            case WRITES -> report.writes();
                                            case READS -> report.reads();
                                            case WATCHES -> report.watches();
                                            case HELD_BACK -> store.heldBack(query);
                                        }));
        return new StoreLoad(
                traffic, report.space().map(StoreLoad::usage), report.missingMembers());
    }

    private static Ranking ranking(TopReport.Rates rates) {
        return new Ranking(
                rates(rates.prefixes(), row -> key(row.prefix())),
                rates(rates.clients(), row -> name(row.client())),
                rates(
                        rates.pairs(),
                        row -> new Ranking.Pair(key(row.prefix()), name(row.client()))),
                rates.summary()
                        .map(all ->
                                new Ranking.Summary(
                                        rate(all.total()), rate(all.error()), all.sampled())));
    }

    private static <K> Map<K, Amount> rates(
            List<TopReport.Row> rows, Function<TopReport.Row, K> item) {
        return rows.stream().collect(Collectors.toMap(item, row -> rate(row.rate()), Amount::plus));
    }

    private static Amount rate(TopReport.Rate rate) {
        return new Amount(rate.perSecond(), rate.bytesPerSecond());
    }

    private static ClientName name(TopReport.Client client) {
        return new ClientName(client.user(), client.client(), client.address(), client.via());
    }

    private static SpaceUsage usage(TopReport.Space space) {
        return new SpaceUsage(
                space.prefixes().stream()
                        .collect(Collectors.toMap(row -> key(row.prefix()), StoreLoad::size)),
                space.total().map(all -> new SpaceUsage.Summary(size(all), space.errorBytes())),
                space.time(),
                space.complete(),
                space.sampled());
    }

    private static SpaceUsage.Size size(TopReport.SpaceRow row) {
        return new SpaceUsage.Size(row.keys(), row.bytes(), row.historyBytes());
    }

    private static String key(ByteSequence prefix) {
        return KeyGrouping.key(prefix.toByteArray());
    }
}
