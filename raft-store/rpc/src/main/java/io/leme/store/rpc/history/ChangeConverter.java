package io.leme.store.rpc.history;

import io.grpc.Status;
import io.grpc.StatusException;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.CommandAuthor;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.ChangePage;
import io.leme.store.mvcc.ChangePage.StampedEvent;
import io.leme.store.mvcc.ChangeQuery;
import io.leme.store.mvcc.EventPosition;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.store.rpc.call.Statuses;
import io.leme.store.rpc.convert.ProtobufEventEncoder;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.wire.history.Change;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.ChangesResponse;
import io.leme.wire.history.KeyRange;
import java.util.ArrayList;
import java.util.List;

/// Checks and converts requests for changes, and converts their pages.
final class ChangeConverter {
    private static final int MAX_RANGES = 1024;

    /// A page holds a thread of the ranges for a fraction of a second, and with one more change of
    /// the largest size mostly fits the 4 MiB that gRPC clients accept by default.
    private static final ChangeQuery.Limits LIMITS = new ChangeQuery.Limits(1_000, 1 << 20, 20_000);

    private ChangeConverter() {}

    static ChangeQuery query(ChangesRequest request) throws StatusException {
        EventPosition start =
                request.hasStart()
                        ? new EventPosition(
                                notNegative("start.revision", request.getStart().getRevision()),
                                notNegative(
                                        "start.sub_revision", request.getStart().getSubRevision()))
                        : null;
        return new ChangeQuery(
                ranges(request),
                new ChangeQuery.Revisions(
                        notNegative("from_revision", request.getFromRevision()),
                        notNegative("to_revision", request.getToRevision()),
                        request.getNewestFirst(),
                        start),
                request.getPrevKv(),
                !request.getKeysOnly(),
                new ChangeQuery.Limits(
                        limit("limit", request.getLimit(), LIMITS.count()),
                        limit("max_bytes", request.getMaxBytes(), LIMITS.bytes()),
                        limit("max_scanned", request.getMaxScanned(), LIMITS.scanned())));
    }

    private static List<KeyInterval> ranges(ChangesRequest request) throws StatusException {
        if (request.getRangesCount() == 0 || request.getRangesCount() > MAX_RANGES) {
            throw invalid("ranges must have from 1 to " + MAX_RANGES + " items");
        }
        List<KeyInterval> ranges = new ArrayList<>();
        for (KeyRange range : request.getRangesList()) {
            if (range.getKey().isEmpty()) {
                throw Statuses.of(StoreError.EMPTY_KEY).asException();
            }
            ranges.add(RequestConverter.keyRange(range.getKey(), range.getRangeEnd()));
        }
        return ranges;
    }

    private static long limit(String field, long asked, long most) throws StatusException {
        return notNegative(field, asked) == 0 ? most : Math.min(asked, most);
    }

    private static long notNegative(String field, long value) throws StatusException {
        if (value < 0) {
            throw invalid(field + " must not be negative");
        }
        return value;
    }

    private static StatusException invalid(String text) {
        return Status.INVALID_ARGUMENT.withDescription("etcdserver: " + text).asException();
    }

    static ChangesResponse.Builder response(ChangePage page) {
        ChangesResponse.Builder response = ChangesResponse.newBuilder().setScanned(page.scanned());
        page.changes().forEach(change -> response.addChanges(change(change)));
        EventPosition next = page.next();
        if (next != null) {
            response.getNextBuilder()
                    .setRevision(next.revision())
                    .setSubRevision(Math.toIntExact(next.sub()));
        }
        return response;
    }

    private static Change change(StampedEvent change) {
        Change.Builder message =
                Change.newBuilder()
                        .setEvent(ProtobufEventEncoder.message(change.event(), true))
                        .setSubRevision(Math.toIntExact(change.sub()));
        change.stamp()
                .filter(stamp -> !stamp.isLate())
                .map(ChangeConverter::withAuthor)
                .ifPresent(message::setStamp);
        return message.build();
    }

    private static io.leme.wire.history.Stamp withAuthor(RevisionStamp stamp) {
        CommandAuthor author = stamp.author();
        return withoutAuthor(stamp)
                .setStoreUser(author.storeUser())
                .setAuthor(
                        io.leme.wire.history.Author.newBuilder()
                                .setUser(author.user())
                                .setClient(author.client())
                                .setVerb(author.verb())
                                .setAuditId(author.auditId())
                                .setImpersonator(author.impersonator()))
                .build();
    }

    static io.leme.wire.history.Stamp.Builder withoutAuthor(RevisionStamp stamp) {
        return io.leme.wire.history.Stamp.newBuilder()
                .setTimeMillis(stamp.timeMillis())
                .setLate(stamp.isLate())
                .setHistoryBytes(stamp.historyBytes());
    }
}
