package io.leme.gateway.server;

import io.leme.gateway.http.probe.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The checks of `/readyz`, `/healthz` and `/livez`, with the names that kube-apiserver gives them.
/// Until the store has answered, all of them but `ping` fail.
///
/// Threads: any.
final class ReadinessChecks {
    private static final String HOOK = "poststarthook/";

    private final LongSupplier nanoTime;
    private final Lifecycle lifecycle = new Lifecycle();
    private final long startNanos;
    private final Duration livezGracePeriod;
    private volatile @Nullable ApiWiring api;

    ReadinessChecks(Duration livezGracePeriod, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
        this.livezGracePeriod = livezGracePeriod;
    }

    Lifecycle lifecycle() {
        return lifecycle;
    }

    /// Sets the component that the checks inspect.
    void attach(ApiWiring opened) {
        api = opened;
    }

    Optional<ApiWiring> attached() {
        return Optional.ofNullable(api);
    }

    /// Removes that component, and returns it.
    Optional<ApiWiring> detach() {
        Optional<ApiWiring> opened = attached();
        api = null;
        return opened;
    }

    /// Checks that run only at a path of their own below `/livez`. They are no part of it, because
    /// a restart helps neither the store nor the caches, and would end all gateways at once.
    List<HealthCheck> belowLiveness() {
        HealthCheck caches = check("informer-sync", ApiWiring::cacheFault);
        return List.of(
                check("etcd", ApiWiring::storeFault),
                new HealthCheck(
                        caches.name(), () -> caches.fault().get().filter(_ -> isPastGrace())));
    }

    private boolean isPastGrace() {
        return nanoTime.getAsLong() - startNanos >= livezGracePeriod.toNanos();
    }

    /// The checks of `/readyz`.
    List<HealthCheck> readiness() {
        return Stream.concat(all().stream(), Stream.of(lifecycle.shutdownCheck())).toList();
    }

    /// The checks of `/healthz`. The system namespaces and priority classes are created before
    /// `attach` is called, so their checks always pass from then on.
    List<HealthCheck> all() {
        return Stream.concat(own().stream(), lifecycle.checks().stream()).toList();
    }

    private List<HealthCheck> own() {
        return List.of(
                HealthCheck.PING,
                check("etcd", ApiWiring::storeFault),
                check("informer-sync", opened -> opened.cacheFault().or(opened::admissionFault)),
                check(HOOK + "start-system-namespaces-controller", _ -> Optional.empty()),
                check(HOOK + "scheduling/bootstrap-system-priority-classes", _ -> Optional.empty()),
                check(HOOK + "rbac/bootstrap-roles", ApiWiring::rolesFault));
    }

    private HealthCheck check(String name, Function<ApiWiring, Optional<String>> fault) {
        return new HealthCheck(
                name,
                () -> {
                    ApiWiring opened = api;
                    return opened == null
                            ? Optional.of("the store has not answered yet")
                            : fault.apply(opened);
                });
    }
}
