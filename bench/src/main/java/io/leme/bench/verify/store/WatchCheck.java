package io.leme.bench.verify.store;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.MemberWatchStream.Delivery;
import io.leme.bench.verify.recording.MemberWatchStream.WatchRecord;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchCreateRequest.FilterType;
import io.leme.wire.rpc.WatchResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Checks that each watch got the events that it selects: all, once, in order, and those of one
/// revision in one response. A progress notification comes after all events up to its revision, and
/// a watch ends as compacted only if it is.
record WatchCheck(RecordedHistory history, List<GuaranteeViolation> found) {
    void run() {
        history.all(WatchRecord.class).forEach(this::check);
    }

    private void check(WatchRecord watch) {
        WatchCreateRequest request = watch.request();
        long created = watch.deliveries().getFirst().response().getHeader().getRevision();
        long next = request.getStartRevision() > 0 ? request.getStartRevision() : created + 1;
        if (next <= history.baseRevision()) {
            // The model lacks the revisions before the base, which a new member passes through.
            return;
        }
        for (Delivery delivery : watch.deliveries()) {
            long reached = reachedBy(delivery.response(), next - 1);
            Optional<String> problem = problem(request, delivery, next, reached);
            if (problem.isPresent()) {
                String text = "%s; at revision %d, the watch {%s} at %s got {%s}";
                Object[] values = {
                    problem.get(), next, request, watch.member(), delivery.response()
                };
                found.add(Guarantee.WATCHES.broken(delivery.receivedNanos(), text, values));
                return;
            }
            next = Math.max(next, reached + 1);
        }
    }

    /// The revision up to which the client has all events after this response.
    private static long reachedBy(WatchResponse response, long before) {
        if (response.getEventsCount() > 0) {
            return response.getEventsList().getLast().getKv().getModRevision();
        }
        return response.getCreated() || response.getCanceled()
                ? before
                : response.getHeader().getRevision();
    }

    private Optional<String> problem(
            WatchCreateRequest request, Delivery delivery, long next, long reached) {
        WatchResponse response = delivery.response();
        if (response.getCompactRevision() > 0) {
            long claimed = response.getCompactRevision();
            boolean compacted =
                    next < claimed && claimed <= history.compactedBy(delivery.receivedNanos());
            return compacted ? Optional.empty() : Optional.of("this is not compacted");
        }
        if (reached >= next && reached > history.lastRevision()) {
            return Optional.of("the history ends before this revision");
        }
        List<Event> expected =
                LongStream.rangeClosed(next, reached)
                        .mapToObj(history::commit)
                        .flatMap(commit -> commit.events().stream())
                        .filter(event -> selects(request, event))
                        .toList();
        List<Event> got =
                response.getEventsList().stream()
                        .map(event -> event.toBuilder().clearPrevKv().build())
                        .toList();
        if (!got.equals(expected)) {
            Stream<Long> revisions = expected.stream().map(event -> event.getKv().getModRevision());
            return Optional.of("expected the revisions " + revisions.toList());
        }
        return response.getEventsList().stream()
                .filter(event -> !hasRightPreviousVersion(request, event, delivery.receivedNanos()))
                .map(event ->
                        "wrong previous version at revision " + event.getKv().getModRevision())
                .findFirst();
    }

    private static boolean selects(WatchCreateRequest request, Event event) {
        boolean put = event.getType() == Event.EventType.PUT;
        FilterType filter = put ? FilterType.NOPUT : FilterType.NODELETE;
        return new KeySpan(request.getKey(), request.getRangeEnd()).contains(event.getKv().getKey())
                && !request.getFiltersList().contains(filter);
    }

    /// etcd leaves out a previous version that is compacted.
    private boolean hasRightPreviousVersion(WatchCreateRequest request, Event event, long nanos) {
        long revision = event.getKv().getModRevision();
        Optional<KeyValue> previous =
                history.at(revision - 1, event.getKv().getKey()).filter(_ -> request.getPrevKv());
        return event.hasPrevKv()
                ? previous.equals(Optional.of(event.getPrevKv()))
                : previous.isEmpty() || revision <= history.compactedBy(nanos);
    }
}
