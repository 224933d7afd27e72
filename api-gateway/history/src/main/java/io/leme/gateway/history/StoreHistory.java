package io.leme.gateway.history;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.Location;
import io.leme.client.history.Locator;
import io.leme.client.history.Moment;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Projection;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.RangeResult;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusDetails;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The calls of the store that the history needs. Failures are [ApiException]s for the client.
record StoreHistory(LemeClient client, InstantSource clock) {
    private static final int NOT_IMPLEMENTED = 501;
    private static final RangeOptions KEYS =
            RangeOptions.standard().withProjection(Projection.KEYS_ONLY);

    StoreHistory(HistorySources sources) {
        this(sources.client(), sources.wallClock());
    }

    /// Revision 1, the empty store, has no stamp. It gets the time of the first write, so that the
    /// history of a new cluster has a time from its start.
    Location locate(Locator locator) {
        Location location = call(() -> client.history().locate(locator));
        Moment first = location.oldestStamped();
        if (first == null || first.revision() != 2 || location.oldest().revision() != 1) {
            return location;
        }
        var empty = new Moment(1, first.time(), 0);
        return new Location(
                location.oldest().equals(location.found()) ? empty : location.found(),
                empty,
                empty,
                location.newest());
    }

    /// The last revision that this store had received at a time; null before its history.
    @Nullable Moment arrivedBy(Instant time) {
        return call(() -> client.history().locateByArrival(Locator.time(time))).found();
    }

    ChangesPage changes(ChangesQuery query) {
        return call(() -> client.history().changes(query));
    }

    /// The revision that has created a key; empty if the key does not exist now.
    Optional<Long> creationOf(String key) {
        KeyRange range = KeyRange.single(ByteSequence.utf8(key));
        return call(() -> client.kv().range(range, KEYS)).first().map(KeyValue::createRevision);
    }

    /// The first keys of a range at a revision, or at 0 now, without their values.
    RangeResult keys(KeyRange range, long revision, int limit) {
        return call(() -> client.kv().range(range, past(KEYS, revision).withLimit(limit)));
    }

    Optional<KeyValue> value(ByteSequence key, long revision) {
        return call(() ->
                        client.kv()
                                .range(
                                        KeyRange.single(key),
                                        past(RangeOptions.standard(), revision)))
                .first();
    }

    /// The past does not change, so it needs no quorum.
    private static RangeOptions past(RangeOptions options, long revision) {
        return options.withRevision(revision).withSerializable(revision > 0);
    }

    private static <T> T call(Supplier<T> request) {
        try {
            return request.get();
        } catch (StoreException failure) {
            throw new ApiException(status(failure), failure);
        }
    }

    private static ApiStatus status(StoreException failure) {
        if (failure.code() == ErrorCode.UNIMPLEMENTED) {
            String why = "the store serves no history: it is an etcd, or an earlier Leme";
            return new ApiStatus(
                    false, NOT_IMPLEMENTED, "NotImplemented", why, StatusDetails.NONE, "");
        }
        return error(failure).status();
    }

    private static ApiException error(StoreException failure) {
        if (failure.is(ErrorReason.COMPACTED)) {
            return ApiErrors.expired("the revision is older than the history");
        }
        if (failure.is(ErrorReason.FUTURE_REVISION)) {
            return ApiErrors.badRequest("the store has not reached the revision");
        }
        if (failure.code() == ErrorCode.RESOURCE_EXHAUSTED) {
            return ApiErrors.tooManyRequests(failure.text(), 1);
        }
        return switch (failure.family()) {
            case NOT_NOW, UNKNOWN_OUTCOME ->
                    ApiErrors.serviceUnavailable("the store does not answer: " + failure.text());
            case REJECTED, BROKEN -> ApiErrors.internal(failure.text());
        };
    }
}
