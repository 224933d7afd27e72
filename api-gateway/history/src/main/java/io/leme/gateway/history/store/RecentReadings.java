package io.leme.gateway.history.store;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.history.History;
import io.leme.client.history.Location;
import io.leme.client.history.Locator;
import io.leme.client.maintenance.FollowProgress;
import io.leme.common.time.HumanTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Earlier readings of a store's counters, with which the console's plots begin. A reading has the
/// `time` and some other fields of a `Store`.
///
/// Threads: any.
public final class RecentReadings {
    /// The least time between two readings.
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /// The five minutes that a plot shows.
    private static final int MAX_READINGS = 60;

    private final Deque<ObjectNode> readings = new ArrayDeque<>();

    /// @param reading must not be changed afterwards
    public synchronized void add(ObjectNode reading) {
        if (readings.size() == MAX_READINGS) {
            readings.removeFirst();
        }
        readings.addLast(reading);
    }

    /// Adds the field `recent`. Earlier revisions come from the store's history, if it has one,
    /// which also knows the time before this process.
    public void writeTo(ObjectNode store, History history, Instant now) {
        List<ObjectNode> own;
        synchronized (this) {
            own = List.copyOf(readings);
        }
        // The history goes by the store's clock, so its revisions must not alternate with these.
        Instant end =
                own.stream()
                        .filter(reading -> reading.has("revision"))
                        .map(reading -> Instant.parse(reading.path("time").asText()))
                        .findFirst()
                        .orElse(now);
        Map<Instant, CompletableFuture<Location>> asked = new LinkedHashMap<>();
        // The client would repeat each call that an importing standby refuses.
        boolean importing =
                store.at("/follow/phase").asText().equals(FollowProgress.Phase.IMPORTING.name());
        for (int steps = importing ? 0 : MAX_READINGS; steps > 0; steps--) {
            Instant time = end.minus(INTERVAL.multipliedBy(steps));
            asked.put(time, StoreStatus.briefly(history.locateAsync(Locator.time(time))));
        }
        ArrayNode recent = store.putArray("recent");
        asked.forEach((time, call) ->
                call.thenApply(location -> Optional.ofNullable(location.found()))
                        .exceptionally(_ -> Optional.empty())
                        .join()
                        .map(moment -> Long.toString(moment.revision()))
                        .ifPresent(revision -> recent.add(at(time).put("revision", revision))));
        recent.addAll(own);
    }

    /// A reading that has only its time so far.
    public static ObjectNode at(Instant time) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("time", HumanTime.format(time, ZoneOffset.UTC));
    }
}
