package io.leme.controllers.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.meta.NamespacedName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The wall time that an announced deletion gets at least. The steps of an eviction are separate
/// writes, and at a high time scale minutes of cluster time may pass between two of them.
///
/// Threads: any, but one for each key at a time.
final class DeletionGrace {
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final InstantSource wallTime;
    private final Controller controller;

    /// One entry for each object that announces a deletion.
    private final Map<NamespacedName, Seen> seen = new ConcurrentHashMap<>();

    private record Seen(JsonNode announcement, Instant at) {}

    DeletionGrace(ControllerContext context, Controller controller) {
        this.wallTime = context.clock().wallTimers();
        this.controller = controller;
        context.onReset(seen::clear);
    }

    /// Whether the announcement was first seen less than the grace ago. If so, the key is synced
    /// again when the grace ends.
    boolean lasts(NamespacedName key, JsonNode announcement) {
        Instant now = wallTime.instant();
        Seen first =
                seen.merge(
                        key,
                        new Seen(announcement, now),
                        (known, fresh) ->
                                known.announcement().equals(announcement) ? known : fresh);
        Duration left = Duration.between(now, first.at().plus(GRACE));
        if (left.isPositive()) {
            controller.enqueueAfterWallTime(key, left);
        }
        return left.isPositive();
    }

    void forget(NamespacedName key) {
        seen.remove(key);
    }
}
