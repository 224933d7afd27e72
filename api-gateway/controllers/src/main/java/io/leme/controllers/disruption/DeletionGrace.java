package io.leme.controllers.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.clock.Timers;
import io.leme.machinery.meta.NamespacedName;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The unscaled time that an announced deletion gets at least. The steps of an eviction are
/// separate writes, and at a high time scale minutes of cluster time may pass between two of them.
///
/// Threads: any, but one for each key at a time.
final class DeletionGrace {
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Timers clock;
    private final Controller controller;

    /// One entry for each object that announces a deletion.
    private final Map<NamespacedName, Seen> seen = new ConcurrentHashMap<>();

    private record Seen(JsonNode announcement, MonotonicTime at) {}

    DeletionGrace(ControllerContext context, Controller controller) {
        this.clock = context.clock().unscaledTimers();
        this.controller = controller;
        context.onReset(seen::clear);
    }

    /// Whether the announcement was first seen less than the grace ago. If so, the key is synced
    /// again when the grace ends.
    boolean lasts(NamespacedName key, JsonNode announcement) {
        MonotonicTime now = clock.now();
        Seen first =
                seen.merge(
                        key,
                        new Seen(announcement, now),
                        (known, fresh) ->
                                known.announcement().equals(announcement) ? known : fresh);
        return !controller.elapsedOrRequeue(key, now.until(first.at().plus(GRACE)));
    }

    void forget(NamespacedName key) {
        seen.remove(key);
    }
}
