package io.leme.store.rpc.top;

import com.google.protobuf.ByteString;
import io.leme.common.top.Amount;
import io.leme.common.top.ClientName;
import io.leme.common.top.KeyGrouping;
import io.leme.common.top.Ranking;
import io.leme.common.top.SpaceUsage;
import io.leme.common.top.Traffic;
import io.leme.common.top.TrafficKind;
import io.leme.wire.top.TopClient;
import io.leme.wire.top.TopRanking;
import io.leme.wire.top.TopRate;
import io.leme.wire.top.TopResponse;
import io.leme.wire.top.TopRow;
import io.leme.wire.top.TopSpace;
import io.leme.wire.top.TopSpaceRow;
import io.leme.wire.top.TopSummary;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Converts rankings to the messages of `lemepb.Top`, and back for those of other members.
final class TopMessages {
    private TopMessages() {}

    static TopResponse.Builder response(Traffic traffic, boolean pairs) {
        return TopResponse.newBuilder()
                .setSeconds(traffic.seconds())
                .setWrites(message(traffic.ranking(TrafficKind.WRITES), pairs))
                .setReads(message(traffic.ranking(TrafficKind.READS), pairs))
                .setWatches(message(traffic.ranking(TrafficKind.WATCHES), pairs))
                .setHeldBack(message(traffic.ranking(TrafficKind.HELD_BACK), pairs));
    }

    private static TopRanking.Builder message(Ranking ranking, boolean pairs) {
        TopRanking.Builder message = TopRanking.newBuilder();
        ranking.prefixes()
                .forEach((prefix, rate) -> message.addPrefixes(row(rate).setPrefix(bytes(prefix))));
        ranking.clients()
                .forEach(
                        (client, rate) -> message.addClients(row(rate).setClient(message(client))));
        if (pairs) {
            ranking.pairs()
                    .forEach((pair, rate) ->
                            message.addPairs(
                                    row(rate)
                                            .setPrefix(bytes(pair.prefix()))
                                            .setClient(message(pair.client()))));
        }
        ranking.summary()
                .ifPresent(summary ->
                        message.setSummary(
                                TopSummary.newBuilder()
                                        .setTotal(message(summary.total()))
                                        .setError(message(summary.error()))
                                        .setSampled(summary.sampled())));
        return message;
    }

    private static TopRow.Builder row(Amount rate) {
        return TopRow.newBuilder().setRate(message(rate));
    }

    private static TopRate.Builder message(Amount rate) {
        return TopRate.newBuilder().setPerSecond(rate.count()).setBytesPerSecond(rate.bytes());
    }

    static TopClient.Builder message(ClientName name) {
        return TopClient.newBuilder()
                .setUser(name.user())
                .setClient(name.client())
                .setAddress(name.address())
                .setVia(name.via());
    }

    static TopSpace.Builder message(SpaceUsage usage) {
        TopSpace.Builder message =
                TopSpace.newBuilder()
                        .setTimeMillis(usage.time().toEpochMilli())
                        .setComplete(usage.complete())
                        .setSampled(usage.sampled());
        usage.prefixes()
                .forEach((prefix, size) -> message.addPrefixes(row(size).setPrefix(bytes(prefix))));
        usage.summary()
                .ifPresent(summary ->
                        message.setTotal(row(summary.total())).setErrorBytes(summary.errorBytes()));
        return message;
    }

    private static TopSpaceRow.Builder row(SpaceUsage.Size size) {
        return TopSpaceRow.newBuilder()
                .setKeys(size.keys())
                .setBytes(size.bytes())
                .setHistoryBytes(size.historyBytes());
    }

    private static ByteString bytes(String prefix) {
        return ByteString.copyFrom(KeyGrouping.bytes(prefix));
    }

    static Traffic traffic(TopResponse response) {
        return Traffic.of(
                response.getSeconds(),
                kind ->
                        ranking(
                                switch (kind) {
                                    case WRITES -> response.getWrites();
                                    case READS -> response.getReads();
                                    case WATCHES -> response.getWatches();
                                    case HELD_BACK -> response.getHeldBack();
                                }));
    }

    private static Ranking ranking(TopRanking message) {
        TopSummary summary = message.getSummary();
        return new Ranking(
                rates(message.getPrefixesList(), row -> text(row.getPrefix())),
                rates(message.getClientsList(), row -> name(row.getClient())),
                rates(
                        message.getPairsList(),
                        row -> new Ranking.Pair(text(row.getPrefix()), name(row.getClient()))),
                Optional.of(
                        new Ranking.Summary(
                                rate(summary.getTotal()),
                                rate(summary.getError()),
                                summary.getSampled())));
    }

    private static <K> Map<K, Amount> rates(List<TopRow> rows, Function<TopRow, K> item) {
        return rows.stream()
                .collect(Collectors.toMap(item, row -> rate(row.getRate()), Amount::plus));
    }

    private static Amount rate(TopRate rate) {
        return new Amount(rate.getPerSecond(), rate.getBytesPerSecond());
    }

    static ClientName name(TopClient client) {
        return new ClientName(
                client.getUser(), client.getClient(), client.getAddress(), client.getVia());
    }

    static String text(ByteString prefix) {
        return prefix.toString(StandardCharsets.ISO_8859_1);
    }
}
