package io.leme.store.rpc.history;

import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.wire.history.LocateRequest;
import io.leme.wire.history.LocateResponse;
import io.leme.wire.history.Moment;
import java.util.Optional;

/// Answers Locate. Its stamps have no authors, because any user may ask.
final class Locations {
    private Locations() {}

    /// @throws io.leme.store.error.StoreErrorException when the requested revision is compacted or
    ///   in the future
    static LocateResponse.Builder find(LocateRequest request, ReadView view) {
        var stamps = new Stamps(view);
        Moment newest = at(view.revision(), stamps);
        Optional<Moment> found =
                switch (request.getTargetCase()) {
                    case TARGET_NOT_SET -> Optional.of(newest);
                    case TIME_MILLIS ->
                            stamps.atTime(request.getTimeMillis()).map(Locations::moment);
                    case HISTORY_BYTES ->
                            followedBy(request.getHistoryBytes(), stamps).map(Locations::moment);
                    case REVISION -> {
                        view.requireReadable(request.getRevision());
                        yield Optional.of(
                                request.getRevision() <= 0
                                        ? newest
                                        : at(request.getRevision(), stamps));
                    }
                };
        LocateResponse.Builder response =
                LocateResponse.newBuilder()
                        .setOldest(at(Math.max(1, view.compactRevision()), stamps))
                        .setNewest(newest);
        found.ifPresent(response::setFound);
        if (request.hasTimeMillis() && found.isPresent()) {
            response.setUncertain(
                    stamps.of(found.get().getRevision() + 1)
                            .filter(next -> next.mayPrecede(request.getTimeMillis()))
                            .isPresent());
        }
        stamps.oldest().map(Locations::moment).ifPresent(response::setOldestStamped);
        return response;
    }

    /// The oldest revision after which at most `bytes` of history were written.
    private static Optional<RevisionStamp> followedBy(long bytes, Stamps stamps) {
        if (bytes < 0) {
            return Optional.empty();
        }
        return stamps.newest()
                .flatMap(newest -> {
                    Optional<RevisionStamp> tooOld =
                            stamps.atHistoryBytes(newest.historyBytes() - bytes - 1);
                    return tooOld.isEmpty()
                            ? stamps.oldest()
                            : stamps.of(tooOld.get().revision() + 1).or(() -> tooOld);
                });
    }

    private static Moment at(long revision, Stamps stamps) {
        return stamps.of(revision)
                .map(Locations::moment)
                .orElseGet(() -> Moment.newBuilder().setRevision(revision).build());
    }

    private static Moment moment(RevisionStamp stamp) {
        return Moment.newBuilder()
                .setRevision(stamp.revision())
                .setStamp(ChangeConverter.withoutAuthor(stamp))
                .build();
    }
}
