package io.leme.client.grpc;

import io.leme.client.error.Await;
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
public record GrpcHistory(UnaryCalls calls) implements History {
    @Override
    public CompletableFuture<Location> locateAsync(Locator locator) {
        return calls.read(
                HistoryGrpc.getLocateMethod(),
                HistoryConverter.request(locator),
                HistoryConverter::location);
    }

    @Override
    public Location locateByArrival(Locator locator) {
        return Await.answer(
                calls.read(
                        HistoryGrpc.getLocateMethod(),
                        HistoryConverter.request(locator),
                        HistoryConverter::arrival));
    }

    @Override
    public CompletableFuture<ChangesPage> changesAsync(ChangesQuery query) {
        return calls.read(
                HistoryGrpc.getChangesMethod(),
                HistoryConverter.request(query),
                HistoryConverter::page);
    }
}
