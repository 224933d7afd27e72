package io.leme.client.grpc;

import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.grpc.convert.ByteStringConverter;
import io.leme.client.top.Top;
import io.leme.client.top.TopQuery;
import io.leme.client.top.TopReport;
import io.leme.wire.top.TopClient;
import io.leme.wire.top.TopGrpc;
import io.leme.wire.top.TopOrder;
import io.leme.wire.top.TopRanking;
import io.leme.wire.top.TopRate;
import io.leme.wire.top.TopRequest;
import io.leme.wire.top.TopResponse;
import io.leme.wire.top.TopRow;
import io.leme.wire.top.TopSpace;
import io.leme.wire.top.TopSpaceRow;
import io.leme.wire.top.TopSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Implements [Top] on Leme's service of that name.
public record GrpcTop(UnaryCalls calls) implements Top {
    private static final double NANOS_PER_SECOND = 1e9;

    @Override
    public CompletableFuture<TopReport> reportAsync(TopQuery query) {
        return calls.read(TopGrpc.getTopMethod(), request(query), GrpcTop::report);
    }

    @Override
    public CompletableFuture<TopReport.Rates> heldBackAsync(TopQuery query) {
        return calls.read(
                TopGrpc.getTopMethod(), request(query), wire -> rates(wire.getHeldBack()));
    }

    private static TopRequest request(TopQuery query) {
        return TopRequest.newBuilder()
                .setPrefix(ByteStringConverter.toWire(query.prefix()))
                .setDepth(query.depth())
                .setLimit(query.limit())
                .setOrder(query.byBytes() ? TopOrder.TOP_ORDER_BYTES : TopOrder.TOP_ORDER_COUNT)
                .setPairs(query.pairs())
                .build();
    }

    private static TopReport report(TopResponse wire) {
        return new TopReport(
                Duration.ofNanos((long) (wire.getSeconds() * NANOS_PER_SECOND)),
                rates(wire.getWrites()),
                rates(wire.getReads()),
                rates(wire.getWatches()),
                wire.hasSpace() ? Optional.of(space(wire.getSpace())) : Optional.empty(),
                wire.getMissingMembersList());
    }

    private static TopReport.Rates rates(TopRanking wire) {
        return new TopReport.Rates(
                wire.getPrefixesList().stream().map(GrpcTop::row).toList(),
                wire.getClientsList().stream().map(GrpcTop::row).toList(),
                wire.getPairsList().stream().map(GrpcTop::row).toList(),
                wire.hasSummary() ? Optional.of(summary(wire.getSummary())) : Optional.empty());
    }

    private static TopReport.Row row(TopRow wire) {
        TopClient client = wire.getClient();
        return new TopReport.Row(
                ByteStringConverter.fromWire(wire.getPrefix()),
                new TopReport.Client(
                        client.getUser(), client.getClient(), client.getAddress(), client.getVia()),
                rate(wire.getRate()));
    }

    private static TopReport.Summary summary(TopSummary wire) {
        return new TopReport.Summary(
                rate(wire.getTotal()), rate(wire.getError()), wire.getSampled());
    }

    private static TopReport.Rate rate(TopRate wire) {
        return new TopReport.Rate(wire.getPerSecond(), wire.getBytesPerSecond());
    }

    private static TopReport.Space space(TopSpace wire) {
        return new TopReport.Space(
                wire.getPrefixesList().stream().map(GrpcTop::spaceRow).toList(),
                wire.hasTotal() ? Optional.of(spaceRow(wire.getTotal())) : Optional.empty(),
                wire.getErrorBytes(),
                Instant.ofEpochMilli(wire.getTimeMillis()),
                wire.getComplete(),
                wire.getSampled());
    }

    private static TopReport.SpaceRow spaceRow(TopSpaceRow wire) {
        return new TopReport.SpaceRow(
                ByteStringConverter.fromWire(wire.getPrefix()),
                wire.getKeys(),
                wire.getBytes(),
                wire.getHistoryBytes());
    }
}
