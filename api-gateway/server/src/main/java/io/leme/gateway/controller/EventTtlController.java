package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.workqueue.IndependentSteps;
import io.leme.machinery.workqueue.PeriodicTask;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Deletes events that were last observed longer ago than their time to live. Most events expire by
/// their lease in the store. This is for those that an earlier release has written without one, and
/// for the clock of a simulated cluster, which runs ahead of the store's.
///
/// Threads. One thread sweeps once a minute. Several gateways may do so at once, because each
/// delete has the uid and the resourceVersion of its event as a precondition.
public final class EventTtlController {
    private static final RequestContext CONTEXT = RequestContext.GATEWAY.by("event-ttl-controller");

    private static final Duration PERIOD = Duration.ofMinutes(1);

    /// A sweep of more events is followed by a longer pause.
    private static final long READ_PER_PERIOD = 50_000;

    private static final List<String> TIMES =
            List.of(
                    "/metadata/creationTimestamp",
                    "/series/lastObservedTime",
                    "/lastTimestamp",
                    "/eventTime");

    private final Resource events;
    private final InstantSource clock;
    private final Duration ttl;

    /// The events of the last sweep that no period has made up for.
    private long read;

    EventTtlController(ResourceCatalog catalog, InstantSource clock, Duration ttl) {
        this.ttl = ttl;
        this.events = catalog.find(new GroupVersionResource("", "v1", "events")).orElseThrow();
        this.clock = clock;
    }

    /// Runs until the result is closed.
    public static PeriodicTask start(ResourceCatalog catalog, InstantSource clock, Duration ttl) {
        return PeriodicTask.start(
                "event-expiry", PERIOD, new EventTtlController(catalog, clock, ttl)::sweep);
    }

    /// The cluster's clock without the steps by which the time of day is set ahead from now on,
    /// which would expire all events at once.
    public static InstantSource withoutSteps(
            InstantSource clock, InstantSource wallClock, LongSupplier nanoTime) {
        Instant start = wallClock.instant();
        long startNanos = nanoTime.getAsLong();
        return () -> {
            Instant now = clock.instant();
            Duration step =
                    start.until(wallClock.instant()).minusNanos(nanoTime.getAsLong() - startNanos);
            return step.isPositive() ? now.minus(step) : now;
        };
    }

    /// Deletes the events that have expired.
    void sweep() {
        if (read > READ_PER_PERIOD) {
            read -= READ_PER_PERIOD;
            return;
        }
        read = 0;
        Instant now = clock.instant();
        Instant limit = now.minus(ttl);
        var steps = new IndependentSteps();
        var slice = new TimeSlice();
        SelectionPredicate readable = SelectionPredicate.EVERYTHING.with(OnUnreadable.SKIP);
        for (ApiObject event :
                events.stored().listInPages(readable, new ReadVersion.MostRecent())) {
            read++;
            slice.check();
            if (lastObserved(event, now).filter(time -> time.isBefore(limit)).isPresent()) {
                steps.run(() -> delete(event));
            }
        }
        steps.finish();
    }

    private void delete(ApiObject event) {
        ApiDeleteOptions same =
                new ApiDeleteOptions(
                        false,
                        event.meta().uid(),
                        Long.toString(event.resourceVersion()),
                        Optional.empty(),
                        Optional.empty());
        ControllerWrites.delete(events, CONTEXT, event.name(), same);
    }

    /// Times in the future are ignored.
    private static Optional<Instant> lastObserved(ApiObject event, Instant now) {
        ObjectNode view = event.view();
        return TIMES.stream()
                .map(pointer -> KubernetesTime.parse(view.at(pointer).asText("")))
                .flatMap(Optional::stream)
                .filter(time -> !time.isAfter(now))
                .max(Comparator.naturalOrder());
    }
}
