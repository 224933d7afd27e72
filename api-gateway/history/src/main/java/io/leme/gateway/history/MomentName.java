package io.leme.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.history.Location;
import io.leme.client.history.Locator;
import io.leme.client.history.Moment;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.meta.status.StatusReason;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The name of a moment.
///
/// @param text as the client has written it
/// @param locator finds the moment in the store; for `oldest`, any does
record MomentName(String text, Locator locator) {
    static final String NOW = "now";
    private static final String OLDEST = "oldest";
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);
    private static final Pattern REVISION = Pattern.compile("[1-9][0-9]{0,17}");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /// @throws ApiException BadRequest
    static MomentName parse(String text) {
        if (text.equals(NOW) || text.equals(OLDEST)) {
            return new MomentName(text, Locator.newest());
        }
        if (REVISION.matcher(text).matches()) {
            return new MomentName(text, Locator.revision(Long.parseLong(text)));
        }
        try {
            return new MomentName(text, Locator.time(OffsetDateTime.parse(text).toInstant()));
        } catch (DateTimeException | ArithmeticException _) {
            throw ApiErrors.badRequest(
                    ("%s is not a valid moment: use now, oldest, a revision, or a time such as"
                                    + " 2006-01-02T15:04:05Z")
                            .formatted(GoText.quoted(text)));
        }
    }

    /// The time that the name is, if it is one.
    Optional<Instant> time() {
        return locator.kind() == Locator.Kind.TIME
                ? Optional.of(Instant.ofEpochMilli(locator.value()))
                : Optional.empty();
    }

    /// Finds the moment.
    ///
    /// @return whose `found` is null if the moment is older than the history, or was not witnessed
    /// @throws ApiException BadRequest for a future revision, or a time in a store without times
    Location locate(StoreHistory store) {
        Location location;
        try {
            location = store.locate(locator);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.EXPIRED);
            return with(null, store.locate(Locator.newest()));
        }
        if (time().isPresent() && location.oldestStamped() == null) {
            throw ApiErrors.badRequest(
                    ("the revisions of this store have no times: name a revision from %d"
                                    + " to %d")
                            .formatted(location.oldest().revision(), location.newest().revision()));
        }
        Moment found = location.found();
        if (time().isPresent()
                && found != null
                && found.revision() < location.newest().revision()) {
            requirePast(
                    store.locate(Locator.revision(found.revision() + 1)).found(),
                    store.clock().instant());
        }
        return text.equals(OLDEST) ? with(location.oldest(), location) : location;
    }

    /// A revision with a time in the future may have been written before this moment.
    void requirePast(@Nullable Moment next, Instant now) {
        Instant written = next == null ? null : next.time();
        if (next != null && written != null && written.isAfter(now.plus(CLOCK_SKEW))) {
            throw ApiErrors.badRequest(
                    ("%s can't be found, because a clock is or was wrong:"
                                    + " revision %s is in the future. Name a revision")
                            .formatted(text, describe(next)));
        }
    }

    private static Location with(@Nullable Moment found, Location bounds) {
        return new Location(found, bounds.oldest(), bounds.oldestStamped(), bounds.newest());
    }

    /// @throws ApiException Expired if the moment is older than the history
    Moment resolve(StoreHistory store) {
        return in(locate(store), store);
    }

    /// @param location the result of [#locate]
    /// @throws ApiException Expired if the moment is older than the history
    Moment in(Location location, StoreHistory store) {
        Moment found = location.found();
        if (found != null) {
            return found;
        }
        Moment copied = time().map(store::arrivedBy).orElse(null);
        if (copied != null) {
            throw ApiErrors.badRequest(
                    ("%s can't be found, because the store was behind its source"
                                    + " then. Name a revision; it had copied %d")
                            .formatted(text, copied.revision()));
        }
        Moment oldest = location.oldest();
        Moment stamped = location.oldestStamped();
        throw ApiErrors.expired(
                time().isPresent() && stamped != null && stamped.revision() > oldest.revision()
                        ? ("%s is before the first revision that has a time, %s;"
                                        + " name an older one by its number, from %d on")
                                .formatted(text, describe(stamped), oldest.revision())
                        : "%s is before the history, which begins with revision %s"
                                .formatted(text, describe(oldest)));
    }

    private static String describe(Moment moment) {
        Instant time = moment.time();
        return moment.revision() + (time == null ? "" : " at " + TIME.format(time));
    }

    /// Sets the fields `revision` and `time`.
    static void write(Moment moment, ObjectNode json) {
        json.put("revision", Long.toString(moment.revision()));
        Instant time = moment.time();
        if (time != null) {
            json.put("time", TIME.format(time));
        }
    }
}
