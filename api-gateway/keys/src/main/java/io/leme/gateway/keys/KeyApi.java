package io.leme.gateway.keys;

import io.leme.gateway.http.Handler;
import io.leme.gateway.http.LoopCalls;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.Routes;
import io.leme.gateway.http.filter.KeptDecisions;
import io.leme.gateway.keys.grpc.Gateways;
import io.leme.gateway.keys.grpc.GrpcRoutes;
import io.leme.gateway.keys.grpc.JsonCalls;
import io.leme.gateway.keys.rest.RestRoutes;
import io.leme.gateway.keys.rest.RestTarget;
import io.leme.gateway.keys.space.KeyFilters;
import io.leme.gateway.keys.space.KeyPurger;
import io.leme.gateway.keys.space.KeyReset;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.KeySpaces;
import io.leme.gateway.keys.space.SpaceContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Assembles the keys of applications.
public final class KeyApi implements AutoCloseable {
    /// As long as a request waits for the store.
    private static final Duration START_WAIT = Duration.ofSeconds(10);

    private final SpaceContext context;
    private final KeySpaces spaces;
    private final KeyPurger purger;

    /// @param purges whether it removes the keys of deleted namespaces
    /// @param onChange gets the names of the namespaces whose usage has changed
    public KeyApi(SpaceContext context, boolean purges, Consumer<String> onChange) {
        this.context = context;
        this.spaces = new KeySpaces(context, onChange.andThen(this::used));
        this.purger = KeyPurger.start(context, spaces, purges);
    }

    private void used(String namespace) {
        purger.used(namespace);
    }

    /// Whether a request is for keys.
    public static boolean isFor(Request request) {
        return GrpcRoutes.isFor(request) || JsonCalls.isFor(request) || RestTarget.isFor(request);
    }

    /// The resource `keys` for discovery, by which kubectl resolves its name in roles and reviews.
    /// It has no verbs, because keys are no objects.
    public static Resource discovered() {
        ResourceDefinition definition =
                new ResourceDefinitionBuilder(
                                KeyRight.RESOURCE.groupVersion(),
                                KeyRight.RESOURCE.resource(),
                                "Key")
                        .verbs()
                        .build();
        return () -> definition;
    }

    /// What serves keys at the port.
    ///
    /// @param handler takes the requests for keys, and passes the others on
    public record Port(Handler handler, LoopCalls calls) {}

    /// @param isHealthy whether the gateway is in touch with its store; may wait briefly
    /// @param decisions empty if each request has to pass the filters
    /// @param front does to a request what the port does before the handler
    public Port before(
            Handler others,
            KeyFilters.Chains chains,
            Gateways gateways,
            BooleanSupplier isHealthy,
            Optional<KeptDecisions> decisions,
            UnaryOperator<Request> front) {
        var filters = new KeyFilters(spaces, chains);
        var grpc = new GrpcRoutes(filters, gateways, isHealthy);
        var json = new JsonCalls(grpc);
        var rest = new RestRoutes(filters);
        Handler handler =
                exchange -> {
                    if (GrpcRoutes.isFor(exchange.request())) {
                        return grpc.handle(exchange);
                    }
                    if (JsonCalls.isFor(exchange.request())) {
                        return json.handle(exchange);
                    }
                    return (RestTarget.isFor(exchange.request()) ? rest : others).handle(exchange);
                };
        return new Port(
                handler,
                decisions
                        .map(each -> grpc.onLoop(spaces, each, front, context))
                        .orElse(LoopCalls.NONE));
    }

    /// Carries the clients of keys across a start of the gateway and an outage of its store: their
    /// requests wait for the start, and an `EventSource` is never told to give up.
    ///
    /// @param started is open once the handler serves keys
    public static Handler across(CountDownLatch started, Handler gateway) {
        return exchange -> {
            if (started.getCount() > 0 && isFor(exchange.request())) {
                try {
                    boolean _ = started.await(START_WAIT.toNanos(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            }
            return RestRoutes.resumable(exchange.request(), gateway.handle(exchange));
        };
    }

    /// Serves the OpenAPI document of the REST API.
    public static Handler describedBeside(Handler routes) {
        String path = "/openapi/kv";
        return exchange -> {
            if (!exchange.info().path().equals(path)) {
                return routes.handle(exchange);
            }
            Routes.requireDocument(path, exchange.info());
            return Reply.json(Reply.OK, RestRoutes.openApi());
        };
    }

    public KeySpaces spaces() {
        return spaces;
    }

    public KeyReset reset() {
        return new KeyReset(context, spaces);
    }

    @Override
    public void close() {
        purger.close();
        spaces.close();
    }
}
