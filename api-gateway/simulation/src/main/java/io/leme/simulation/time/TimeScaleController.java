package io.leme.simulation.time;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.ClockThread;
import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.meta.User;
import io.leme.simulation.config.SimulationSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Sets the time scale from an annotation of the namespace `kube-system`, or else from the flag.
///
/// Another annotation there holds an upper bound of the clock's offset. It is raised before the
/// clock passes it, and the clock starts from it, so that cluster time never goes back.
public final class TimeScaleController {
    public static final String SCALE = "simulation.leme.io/time-scale";
    static final String OFFSET = SimulationKeys.TIME_OFFSET;

    /// Cluster time stops running faster when it is this far ahead.
    private static final long MAX_OFFSET_SECONDS = Duration.ofDays(200 * 365).toSeconds();

    private static final NamespacedName HOLDER = new NamespacedName("", "kube-system");
    private static final User USER =
            User.authenticated("system:leme:clock", "", List.of(User.MASTERS));

    /// The bound is raised at this interval, by what the clock can skip in two of them.
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final ClusterClock clock;
    private final ClockThread thread;
    private final long defaultScale;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer namespaces;
    private final Controller controller;
    private MonotonicTime nextRaise = MonotonicTime.LONG_AGO;
    private long lastScale = 1;

    private TimeScaleController(ControllerContext context, ClockThread thread, long defaultScale) {
        this.clock = context.clock();
        this.thread = thread;
        this.defaultScale = defaultScale;
        this.client = context.client(USER);
        this.events = context.events(client, "cluster-clock");
        this.namespaces = context.informer(ApiKind.NAMESPACE);
        this.controller = context.controller("time-scale", 1, _ -> sync());
    }

    /// Moves the clock to the stored offset. It must be called before anything reads the clock.
    public static void restore(ApiTransport.Factory transports, ClusterClock clock) {
        new ApiClient(transports.open(USER, ""))
                .find(ApiKind.NAMESPACE, HOLDER)
                .ifPresent(holder -> clock.skip(Duration.ofSeconds(storedOffset(holder))));
    }

    /// Follows the time scale from the start of `context` on.
    public static void register(ControllerContext context, ClockThread thread, long defaultScale) {
        var created = new TimeScaleController(context, thread, defaultScale);
        created.controller.watch(
                created.namespaces, change -> change.object().key().equals(HOLDER));
    }

    private void sync() {
        namespaces.get(HOLDER).ifPresent(this::sync);
    }

    private void sync(KubeObject holder) {
        long scale = scale(holder);
        long bound = storedOffset(holder);
        MonotonicTime now = clock.unscaledTimers().now();
        if (scale > 1 && (scale != lastScale || !now.isBefore(nextRaise))) {
            long wanted = clock.offset().plus(INTERVAL.multipliedBy(2 * scale)).toSeconds();
            bound = store(holder, Math.max(bound, Math.min(wanted, MAX_OFFSET_SECONDS)));
            nextRaise = now.plus(INTERVAL);
        }
        if (bound < clock.offset().toSeconds()) {
            // A reset of the cluster has restored an earlier bound.
            bound = store(holder, clock.offset().toSeconds() + 1);
        }
        lastScale = scale;
        thread.setSpeed(scale, Duration.ofSeconds(bound));
        if (scale > 1) {
            controller.enqueueAfterWallTime(HOLDER, now.until(nextRaise));
        }
    }

    private long store(KubeObject holder, long offsetSeconds) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .putObject("annotations")
                .put(OFFSET, Long.toString(offsetSeconds));
        return storedOffset(client.patch(holder, "", patch));
    }

    private long scale(KubeObject holder) {
        Optional<String> text = holder.annotation(SCALE);
        long scale = text.map(TimeScaleController::number).orElse(defaultScale);
        if (scale < 1 || scale > SimulationSettings.MAX_TIME_SCALE) {
            events.warning(
                    holder,
                    "InvalidTimeScale",
                    "%s must be a whole number from 1 to %d; time runs at normal speed"
                            .formatted(SCALE, SimulationSettings.MAX_TIME_SCALE));
            return 1;
        }
        return scale;
    }

    /// The seconds by which cluster time may be ahead, according to the namespace `kube-system`.
    private static long storedOffset(KubeObject holder) {
        long stored = holder.annotation(OFFSET).map(TimeScaleController::number).orElse(0L);
        return Math.min(stored, MAX_OFFSET_SECONDS);
    }

    /// Zero for text that is not a whole number.
    private static long number(String text) {
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }
}
