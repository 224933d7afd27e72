package io.leme.client.grpc.convert;

import static io.leme.client.grpc.convert.ByteStringConverter.toWire;

import io.leme.client.history.Change;
import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.Location;
import io.leme.client.history.Locator;
import io.leme.client.history.Moment;
import io.leme.client.history.Position;
import io.leme.client.history.Stamp;
import io.leme.client.kv.Author;
import io.leme.client.kv.KeyRange;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.ChangesResponse;
import io.leme.wire.history.LocateRequest;
import io.leme.wire.history.LocateResponse;
import java.time.Instant;

/// Converts between the client's types of the history and the protobuf messages.
public final class HistoryConverter {
    private HistoryConverter() {}

    public static LocateRequest request(Locator locator) {
        LocateRequest.Builder wire = LocateRequest.newBuilder();
        return switch (locator.kind()) {
            case NEWEST -> wire.build();
            case TIME -> wire.setTimeMillis(locator.value()).build();
            case REVISION -> wire.setRevision(locator.value()).build();
            case HISTORY_BYTES -> wire.setHistoryBytes(locator.value()).build();
        };
    }

    public static ChangesRequest request(ChangesQuery query) {
        ChangesRequest.Builder wire =
                ChangesRequest.newBuilder()
                        .setFromRevision(query.revisions().from())
                        .setToRevision(query.revisions().to())
                        .setNewestFirst(query.revisions().newestFirst())
                        .setPrevKv(query.previous())
                        .setKeysOnly(!query.values())
                        .setLimit(query.limits().count())
                        .setMaxBytes(query.limits().bytes())
                        .setMaxScanned(query.limits().scanned());
        for (KeyRange keys : query.ranges()) {
            wire.addRangesBuilder().setKey(toWire(keys.start())).setRangeEnd(toWire(keys.end()));
        }
        Position start = query.revisions().start();
        if (start != null) {
            wire.getStartBuilder()
                    .setRevision(start.revision())
                    .setSubRevision(start.subRevision());
        }
        return wire.build();
    }

    public static Location location(LocateResponse wire) {
        return location(wire, /* byArrival= */ false);
    }

    private static Location location(LocateResponse wire, boolean byArrival) {
        boolean found = wire.hasFound() && (byArrival || !wire.getUncertain());
        return new Location(
                found ? moment(wire.getFound(), byArrival) : null,
                moment(wire.getOldest(), byArrival),
                wire.hasOldestStamped() ? moment(wire.getOldestStamped(), byArrival) : null,
                moment(wire.getNewest(), byArrival));
    }

    public static Location arrival(LocateResponse wire) {
        return location(wire, /* byArrival= */ true);
    }

    public static ChangesPage page(ChangesResponse wire) {
        return new ChangesPage(
                wire.getHeader().getRevision(),
                wire.getCompactRevision(),
                wire.getChangesList().stream().map(HistoryConverter::change).toList(),
                wire.hasNext()
                        ? new Position(
                                wire.getNext().getRevision(), wire.getNext().getSubRevision())
                        : null,
                wire.getScanned());
    }

    private static Moment moment(io.leme.wire.history.Moment wire, boolean byArrival) {
        boolean known = wire.hasStamp() && (byArrival || !wire.getStamp().getLate());
        return new Moment(
                wire.getRevision(),
                known ? Instant.ofEpochMilli(wire.getStamp().getTimeMillis()) : null,
                wire.getStamp().getHistoryBytes());
    }

    private static Change change(io.leme.wire.history.Change wire) {
        return new Change(
                new Position(wire.getEvent().getKv().getModRevision(), wire.getSubRevision()),
                WatchConverter.event(wire.getEvent()),
                wire.hasStamp() ? stamp(wire.getStamp()) : null);
    }

    private static Stamp stamp(io.leme.wire.history.Stamp wire) {
        io.leme.wire.history.Author author = wire.getAuthor();
        return new Stamp(
                Instant.ofEpochMilli(wire.getTimeMillis()),
                wire.getHistoryBytes(),
                wire.getStoreUser(),
                new Author(
                        author.getUser(),
                        author.getClient(),
                        author.getVerb(),
                        author.getAuditId(),
                        author.getImpersonator()));
    }
}
