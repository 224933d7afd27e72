package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The outcome of one sync of a pod: its status, its events, and when it changes next.
///
/// Threads: one.
public final class PodStep {
    private final Instant now;
    private final ObjectNode status;
    private final List<PodEvent> events = new ArrayList<>();
    private final List<PodEvent> notices = new ArrayList<>();
    private Optional<Instant> next = Optional.empty();

    PodStep(KubeObject pod, Instant now) {
        this.now = now;
        this.status = pod.copyOfStatus();
    }

    public ObjectNode status() {
        return status;
    }

    /// The events for changes that this step has made.
    public List<PodEvent> events() {
        return events;
    }

    /// The events for lasting states, such as a failed mount. Each step repeats them while the
    /// state lasts, so the caller emits only the new ones.
    public List<PodEvent> notices() {
        return notices;
    }

    /// When the pod changes by itself; empty if it never does.
    public Optional<Instant> next() {
        return next;
    }

    Instant now() {
        return now;
    }

    /// Whether the time has come. If not, it also schedules the next step for that time at the
    /// latest.
    boolean reached(Instant time) {
        if (!time.isAfter(now)) {
            return true;
        }
        if (Delays.isFinite(Duration.ofSeconds(time.getEpochSecond() - now.getEpochSecond()))
                && next.map(time::isBefore).orElse(true)) {
            next = Optional.of(time);
        }
        return false;
    }
}
