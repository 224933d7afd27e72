package io.leme.gateway.server;

import io.leme.common.lifecycle.Closer;
import io.leme.common.lifecycle.Waiting;
import io.leme.gateway.http.probe.HealthCheck;
import io.leme.machinery.clock.WaitLimit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The health checks and shutdown hooks that the parts of a gateway add while they are wired.
///
/// Threads: any.
final class Lifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);

    private final List<HealthCheck> checks = new CopyOnWriteArrayList<>();
    private final Closer hooks = new Closer();

    /// Adds a check to `/healthz` and `/readyz`. `/livez` has none of these, because a restart does
    /// not mend what the gateway depends on.
    void addCheck(HealthCheck check) {
        checks.add(check);
    }

    List<HealthCheck> checks() {
        return List.copyOf(checks);
    }

    /// Adds a task that runs when the shutdown begins, while requests are still served and the
    /// store is connected. The shutdown waits for it, so it has to limit its time. A failure is
    /// logged.
    ///
    /// @param name for the log
    void onShutdown(String name, Runnable hook) {
        AutoCloseable task = hook::run;
        hooks.add(name, task);
    }

    /// Fails from the start of the shutdown on.
    HealthCheck shutdownCheck() {
        return new HealthCheck(
                "shutdown",
                () ->
                        hooks.isClosed()
                                ? Optional.of("process is shutting down")
                                : Optional.empty());
    }

    /// Runs the hooks, the last one first, and returns when the delay is over too.
    ///
    /// @param delay in which load balancers notice that the gateway is not ready
    void beginShutdown(Duration delay) {
        var limit = new WaitLimit(delay);
        if (delay.isPositive()) {
            LOG.info("Not ready any more; requests are served for another {} ms", delay.toMillis());
        }
        hooks.close();
        Waiting.unlessInterrupted(() -> Thread.sleep(limit.left()));
    }
}
