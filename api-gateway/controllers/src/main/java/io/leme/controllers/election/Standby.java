package io.leme.controllers.election;

import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a built-in component while nobody holds the leader election lease of its counterpart in
/// Kubernetes. It never takes that lease itself, because the counterpart would then wait for ever.
///
/// As in client-go, a lease expires by this machine's monotonic clock, counted from its last change
/// that was seen.
public final class Standby {
    private static final Logger LOG = LoggerFactory.getLogger(Standby.class);
    private final NamespacedName leaseName;
    private final FirstRenewal firstRenewal;
    private final Consumer<ControllerContext> component;
    private final Informer leases;
    private final Controller controller;
    private final AtomicReference<@Nullable ControllerContext> running = new AtomicReference<>();
    private final ControllerContext context;
    private boolean first = true;
    private long seenVersion;
    private MonotonicTime renewed = MonotonicTime.LONG_AGO;

    /// What counts as the last renewal of a lease that exists at the start.
    public enum FirstRenewal {
        /// The start, because either machine's time of day may be wrong.
        START,
        /// Its `renewTime`, so that a simulation does not wait for a holder that is long gone.
        AS_WRITTEN
    }

    private Standby(
            ControllerContext context,
            String name,
            FirstRenewal firstRenewal,
            Consumer<ControllerContext> component) {

        this.context = context;
        this.leaseName = new NamespacedName("kube-system", name);
        this.firstRenewal = firstRenewal;
        this.component = component;
        this.leases = context.informer(ApiKind.LEASE);
        this.controller = context.controller(name + "-standby", 1, _ -> sync());
    }

    /// @param context with which the component ends for good
    /// @param name of the component and of its lease in `kube-system`
    /// @param component builds the component each time that it takes over
    public static void register(
            ControllerContext context,
            String name,
            FirstRenewal firstRenewal,
            Consumer<ControllerContext> component) {

        var standby = new Standby(context, name, firstRenewal, component);
        standby.controller.watch(
                standby.leases, change -> change.object().key().equals(standby.leaseName));
        context.onStop(standby::stop);
        standby.controller.enqueue(standby.leaseName);
    }

    private void sync() {
        Optional<KubeObject> lease = leases.get(leaseName);
        Duration left = lease.map(this::timeLeft).orElse(Duration.ZERO);
        if (left.isPositive()) {
            if (stop() || first) {
                LOG.info(
                        "The built-in {} stands by, because {} holds its lease",
                        leaseName.name(),
                        holder(lease.orElseThrow()));
            }
            controller.enqueueAfterWallTime(leaseName, left);
        } else if (running.get() == null) {
            if (!first) {
                LOG.info("The built-in {} takes over, because its lease is free", leaseName.name());
            }
            start();
        }
        first = false;
    }

    private Duration timeLeft(KubeObject lease) {
        MonotonicTime now = context.unscaledMonotonic();
        if (lease.resourceVersion() != seenVersion) {
            seenVersion = lease.resourceVersion();
            renewed =
                    ApiFields.time(lease.spec().path("renewTime"))
                            .map(written -> written.until(context.wallTime()))
                            .filter(_ -> first && firstRenewal == FirstRenewal.AS_WRITTEN)
                            .filter(Duration::isPositive)
                            .map(now::minus)
                            .orElse(now);
        }
        long seconds = lease.spec().path("leaseDurationSeconds").asLong(0);
        return holder(lease).isEmpty() ? Duration.ZERO : now.until(renewed).plusSeconds(seconds);
    }

    static String holder(KubeObject lease) {
        return lease.spec().path("holderIdentity").asText("");
    }

    private void start() {
        ControllerContext started = context.newComponent(leaseName.name());
        running.set(started);
        try {
            started.run(component);
        } catch (RuntimeException failure) {
            stop();
            throw failure;
        }
        if (context.isStopped() || started.isStopped()) {
            stop();
        }
    }

    /// @return whether the component was running
    private boolean stop() {
        ControllerContext stopped = running.getAndSet(null);
        if (stopped != null) {
            stopped.close();
        }
        return stopped != null;
    }
}
