package io.leme.store.rpc;

import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.leme.common.top.TrafficMeter;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.rpc.top.ClusterTraffic;
import io.leme.store.rpc.top.TopService;
import io.leme.store.rpc.top.TrafficInterceptor;
import io.leme.store.service.space.SpaceScans;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// Creates the meter of a member's traffic, and the service that shows it.
final class TopWiring {
    private final ClientPort.Services services;
    private final PortEnvironment environment;
    private final TrafficMeter meter;

    TopWiring(ClientPort.Services services, PortEnvironment environment) {
        this.services = services;
        this.environment = environment;
        meter = new TrafficMeter(environment.ticker()::nanos, ThreadLocalRandom::current);
    }

    TrafficMeter meter() {
        return meter;
    }

    /// Has to be on each way to the services, before all that refuse calls.
    ServerInterceptor interceptor() {
        return new TrafficInterceptor(meter, services.callers());
    }

    BindableService service(ResponseHeaderFactory headers) {
        return new TopService(
                new ClusterTraffic(meter, environment.peers(), this::others, environment.reads()),
                new SpaceScans(
                        environment.views(),
                        this::runAfter,
                        environment.ticker(),
                        environment.clock()),
                services.callers(),
                headers);
    }

    private List<Long> others() {
        long self = environment.leadership().self();
        return services.members().ids().stream().filter(id -> id != self).toList();
    }

    private CompletableFuture<?> runAfter(Duration rest, Runnable step) {
        CompletableFuture<Void> rested = new CompletableFuture<>();
        try {
            var _ =
                    environment
                            .timers()
                            .schedule(
                                    () -> rested.complete(null),
                                    rest.toNanos(),
                                    TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopping) {
            return StoreError.STOPPED.failedFuture();
        }
        return rested.thenCompose(_ ->
                environment
                        .reads()
                        .submit(() -> {
                            step.run();
                            return true;
                        }));
    }
}
