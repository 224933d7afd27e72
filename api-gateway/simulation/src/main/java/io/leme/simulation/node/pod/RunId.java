package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.digest.Digests;
import io.leme.controllers.informer.ApiFields;
import io.leme.machinery.workqueue.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The facts of a run for which the status of a container has no field. They are kept at the end of
/// its container ID, which clients treat as opaque.
///
/// @param started to the millisecond, unlike `startedAt`
/// @param backoffs how many runs in a row have ended within 10 minutes before this one
record RunId(Instant started, int backoffs) {
    private static final String SCHEME = "leme://";
    private static final Pattern FORM =
            Pattern.compile(SCHEME + "[0-9a-f]{48}([0-9a-f]{2})([0-9a-f]{14})");

    private static final ExponentialBackoff PAUSES =
            new ExponentialBackoff(Duration.ofSeconds(10), Duration.ofMinutes(5));
    private static final Duration LONG_RUN = Duration.ofMinutes(10);

    /// The backoff is at its maximum after this many.
    private static final int MAX_BACKOFFS = 6;

    /// @param state `running` or `terminated`, for an ID that another kubelet has written
    static RunId of(String containerId, JsonNode state) {
        Matcher parts = FORM.matcher(containerId);
        if (parts.matches()) {
            return new RunId(
                    Instant.ofEpochMilli(HexFormat.fromHexDigitsToLong(parts.group(2))),
                    Math.min(MAX_BACKOFFS, HexFormat.fromHexDigits(parts.group(1))));
        }
        return new RunId(ApiFields.time(state.path("startedAt")).orElse(Instant.EPOCH), 0);
    }

    /// @param run unique text for the run
    String containerId(String run) {
        HexFormat hex = HexFormat.of();
        return SCHEME
                + Digests.sha256Hex(run).substring(0, 48)
                + hex.toHexDigits(backoffs, 2)
                + hex.toHexDigits(started.toEpochMilli(), 14);
    }

    /// The wait after this run. As with a kubelet, the first restart is immediate, and so is the
    /// one after a long run.
    Duration backoff(Instant finished) {
        int count = backoffsAt(finished);
        return count == 0 ? Duration.ZERO : PAUSES.after(count);
    }

    /// The `backoffs` of the run after this one.
    int nextBackoffs(Instant finished) {
        return Math.min(MAX_BACKOFFS, backoffsAt(finished) + 1);
    }

    private int backoffsAt(Instant finished) {
        return finished.isAfter(started.plus(LONG_RUN)) ? 0 : backoffs;
    }
}
