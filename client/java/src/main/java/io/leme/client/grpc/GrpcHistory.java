package io.leme.client.grpc;

import io.leme.client.grpc.channel.CallKind;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.grpc.convert.HistoryConverter;
import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.History;
import io.leme.client.history.Location;
import io.leme.client.history.Locator;
import io.leme.wire.history.HistoryGrpc;
import java.util.concurrent.CompletableFuture;

/// Implements [History] on Leme's service of that name.
record GrpcHistory(UnaryCalls calls) implements History {
    @Override
    public CompletableFuture<Location> locateAsync(Locator locator) {
        return calls.call(
                HistoryGrpc.getLocateMethod(),
                HistoryConverter.request(locator),
                CallKind.READ,
                HistoryConverter::location);
    }

    @Override
    public CompletableFuture<ChangesPage> changesAsync(ChangesQuery query) {
        return calls.call(
                HistoryGrpc.getChangesMethod(),
                HistoryConverter.request(query),
                CallKind.READ,
                HistoryConverter::page);
    }
}
