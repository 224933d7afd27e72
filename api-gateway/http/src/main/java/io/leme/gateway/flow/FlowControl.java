package io.leme.gateway.flow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Action;
import io.leme.gateway.kind.rules.StandardFlows;
import io.leme.gateway.telemetry.FlowMetrics;
import io.leme.gateway.telemetry.RequestMeasurement;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Classifies requests by flow schemas, and runs them on the seats of their priority levels. It has
/// the standard configuration until [#configure] is called.
///
/// Threads: any.
public final class FlowControl implements RequestLimiter {
    /// The thread and the stream of a request that waits.
    private static final long WAITING_BYTES = 16 * 1024;

    /// Requests for keys wait this many times as long, which is the whole request timeout.
    private static final int KEY_WAITS = 4;

    private final int allSeats;
    private final long keyPlaces;
    private final Duration longestWait;
    private final FlowMetrics metrics;
    private final SeatPool pool;

    /// In matching order; never empty after construction.
    private volatile List<Route> routes = List.of();

    /// A flow schema with its priority level.
    private record Route(
            FlowSchema schema,
            PriorityLevel level,
            Classification classification,
            boolean exempt,
            FlowMetrics.OfSchema meters) {}

    /// The objects that apply to a request. A uid is empty while its object is not stored.
    public record Classification(String schemaUid, String levelUid) {}

    /// @param longestWait for a seat
    /// @param memoryBytes the gateway's budget, of which requests for keys may wait in a quarter
    public FlowControl(int allSeats, Duration longestWait, long memoryBytes, FlowMetrics metrics) {
        this.keyPlaces = memoryBytes / 4 / WAITING_BYTES;
        this.allSeats = allSeats;
        this.longestWait = longestWait;
        this.metrics = metrics;
        this.pool = new SeatPool(allSeats);
        configure(StandardFlows.schemas(), StandardFlows.levels());
    }

    /// Replaces the configuration. Schemas whose level does not exist are ignored. `exempt` and
    /// `catch-all` apply even while their objects are missing.
    public synchronized void configure(
            Collection<ObjectNode> schemas, Collection<ObjectNode> levels) {
        Map<String, ObjectNode> named = withMandatory(levels, StandardFlows.levels());
        long shares = named.values().stream().mapToLong(SeatLimits::shares).sum();
        Map<String, SeatLimits> limits = new HashMap<>();
        named.forEach((name, level) -> limits.put(name, SeatLimits.of(level, shares, allSeats)));
        Map<String, PriorityLevel> running = pool.configure(limits);
        List<Route> next = new ArrayList<>();
        for (ObjectNode object : withMandatory(schemas, StandardFlows.schemas()).values()) {
            FlowSchema schema = FlowSchema.of(object);
            PriorityLevel level = running.get(schema.level());
            ObjectNode stored = named.get(schema.level());
            if (level != null && stored != null) {
                next.add(
                        new Route(
                                schema,
                                level,
                                new Classification(schema.uid(), ObjectMeta.of(stored).uid()),
                                level.limits().exempt(),
                                metrics.ofSchema(schema.name(), schema.level())));
            }
        }
        next.sort(Comparator.comparing(Route::schema, FlowSchema.MATCHING_ORDER));
        routes = List.copyOf(next);
        metrics.publish(
                next.stream().map(Route::meters).toList(),
                running.entrySet().stream()
                        .map(each -> gauges(each.getKey(), each.getValue()))
                        .toList());
    }

    @Override
    public <T> Optional<T> run(
            User user, Action action, Consumer<Classification> classified, Supplier<T> request) {
        Route route = classify(user, action);
        classified.accept(route.classification());
        var seated = new CountDownLatch(1);
        var seat = new Seat(route, route.schema().flow(user, action), seated::countDown);
        boolean keys = isForKeys(action);
        Duration longest = keys ? longestWait.multipliedBy(KEY_WAITS) : longestWait;
        if (!seat.take(keys)
                || (seated.getCount() > 0
                        && !RequestMeasurement.excluding(() -> seat.await(seated, longest)))) {
            return Optional.empty();
        }
        try {
            return Optional.of(request.get());
        } finally {
            seat.release();
        }
    }

    @Override
    public Seats seats(User user, Action action) {
        Route route = classify(user, action);
        String flow = route.schema().flow(user, action);
        boolean keys = isForKeys(action);
        return seated -> {
            var seat = new Seat(route, flow, seated);
            return seat.take(keys) ? Optional.of(seat::release) : Optional.empty();
        };
    }

    /// Requests for keys wait longer and beyond the limits of the queues, because etcd's clients do
    /// not repeat a write that is refused.
    private static boolean isForKeys(Action action) {
        return action instanceof Action.OnResource asked && asked.group().equals("kv.leme.io");
    }

    /// The seat of one request, or its place in a queue.
    private final class Seat implements Runnable {
        private final Route route;
        private final String flow;
        private final Runnable seated;
        private final long arrivedNanos = metrics.nanoTime();
        private boolean queued;
        private long seatedNanos = arrivedNanos;

        Seat(Route route, String flow, Runnable seated) {
            this.route = route;
            this.flow = flow;
            this.seated = seated;
        }

        /// @return false if the request is refused
        boolean take(boolean maySpare) {
            if (route.exempt() || pool.trySeat(route.level(), flow)) {
                run();
                return true;
            }
            queued = true;
            route.meters().countQueued(1);
            Optional<Rejection> rejection =
                    pool.enqueue(route.level(), flow, this, maySpare ? keyPlaces : 0);
            rejection.ifPresent(this::reject);
            return rejection.isEmpty();
        }

        /// Is called when the request has its seat.
        @Override
        public void run() {
            if (queued) {
                route.meters().countQueued(-1);
                seatedNanos = metrics.nanoTime();
            }
            route.meters().begin(seatedNanos - arrivedNanos);
            seated.run();
        }

        boolean await(CountDownLatch granted, Duration longest) {
            try {
                return granted.await(longest.toNanos(), TimeUnit.NANOSECONDS)
                        || !leaveQueue(Rejection.TIME_OUT);
            } catch (InterruptedException cancelled) {
                Thread.currentThread().interrupt();
                return !leaveQueue(Rejection.CANCELLED);
            }
        }

        void release() {
            if (!leaveQueue(Rejection.CANCELLED)) {
                route.meters().end(metrics.nanoTime() - seatedNanos);
                if (!route.exempt()) {
                    pool.release(route.level(), flow);
                }
            }
        }

        /// @return false if the request has a seat
        private boolean leaveQueue(Rejection reason) {
            boolean left = queued && pool.dequeue(route.level(), flow, this);
            if (left) {
                reject(reason);
            }
            return left;
        }

        private void reject(Rejection reason) {
            route.meters().countQueued(-1);
            route.meters().reject(reason.label(), metrics.nanoTime() - arrivedNanos);
        }
    }

    /// A user without any group matches nothing, and belongs to the last schema, `catch-all`.
    private Route classify(User user, Action action) {
        List<Route> all = routes;
        for (Route route : all) {
            if (route.schema().matches(user, action)) {
                return route;
            }
        }
        return all.getLast();
    }

    private FlowMetrics.OfLevel gauges(String name, PriorityLevel level) {
        SeatLimits limits = level.limits();
        return new FlowMetrics.OfLevel(
                name,
                limits.nominal(),
                limits.lower(),
                limits.upper(),
                () -> pool.currentLimit(level));
    }

    private static Map<String, ObjectNode> withMandatory(
            Collection<ObjectNode> stored, List<ObjectNode> standard) {
        Map<String, ObjectNode> named = new HashMap<>();
        stored.forEach(each -> named.put(ObjectMeta.of(each).name(), each));
        for (ObjectNode each : standard) {
            if (StandardFlows.isMandatory(each)) {
                named.merge(ObjectMeta.of(each).name(), each, StandardFlows::updated);
            }
        }
        return named;
    }

    /// A `FlowSchema` object, prepared for matching.
    ///
    /// @param precedence the matching schema with the lowest number is chosen
    /// @param level name of the priority level of its requests
    /// @param distinguisher `ByUser`, `ByNamespace`, or empty if all its requests are one flow
    record FlowSchema(
            String name,
            String uid,
            int precedence,
            String level,
            String distinguisher,
            List<FlowRule> rules) {
        static final Comparator<FlowSchema> MATCHING_ORDER =
                Comparator.comparingInt(FlowSchema::precedence).thenComparing(FlowSchema::name);

        static FlowSchema of(ObjectNode object) {
            JsonNode spec = object.path("spec");
            ObjectMeta meta = ObjectMeta.of(object);
            return new FlowSchema(
                    meta.name(),
                    meta.uid(),
                    spec.path("matchingPrecedence").asInt(),
                    spec.at("/priorityLevelConfiguration/name").asText(),
                    spec.at("/distinguisherMethod/type").asText(),
                    spec.path("rules").valueStream().map(FlowRule::of).toList());
        }

        boolean matches(User user, Action action) {
            for (FlowRule rule : rules) {
                if (rule.matches(user, action)) {
                    return true;
                }
            }
            return false;
        }

        /// The name of a request's flow, unique among all schemas.
        String flow(User user, Action action) {
            if (distinguisher.equals("ByUser")) {
                return name + "/" + user.name();
            }
            return distinguisher.equals("ByNamespace") && action instanceof Action.OnResource asked
                    ? name + "/" + asked.namespace()
                    : name;
        }
    }
}
