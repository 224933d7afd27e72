package io.leme.simulation.node.pod;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

/// Moves one container through its states, up to the time of a step.
final class ContainerLifecycle {
    private static final String HOOK_FAILED = "PostStartHookError";

    private final ContainerSpec spec;
    private final ContainerReport report;
    private final PodHost host;
    private final PodStep step;
    private boolean interrupted;

    ContainerLifecycle(ContainerSpec spec, PodHost host, PodStep step) {
        this.spec = spec;
        this.report = ContainerReport.in(step.status(), spec);
        this.host = host;
        this.step = step;
    }

    ContainerSpec spec() {
        return spec;
    }

    ContainerReport report() {
        return report;
    }

    /// Whether the containers after this init container may start.
    boolean isInitialized() {
        return spec.isSidecar() ? report.isStarted() : report.hasSucceeded();
    }

    /// Whether this step has stopped a container that was running, or was due to start or restart.
    boolean wasInterrupted() {
        return interrupted;
    }

    /// Starts, runs and restarts the container. The loop ends, because only the first restart is
    /// immediate.
    ///
    /// @param mayStart whether a container that waits may start
    void advance(boolean mayStart) {
        do {
            if (report.isRunning()) {
                run(Optional.empty());
                if (report.waitingReason().equals(HOOK_FAILED)) {
                    // The restart is left to the next step, so that a watch sees this reason.
                    return;
                }
            }
        } while (mayStart && report.isWaiting() && tryStart());
    }

    /// Lets a running container end, and starts none.
    void stop(GracePeriod grace) {
        if (report.isRunning()) {
            run(Optional.of(grace));
        } else {
            interrupted = report.isWaiting();
        }
    }

    /// Ends the run at once and without a backoff, because the spec has changed.
    void restart() {
        stopForNewSpec();
        tryStart(0);
    }

    private void stopForNewSpec() {
        report.terminate(
                spec.isLongRunning() ? ExitStatus.COMPLETED : ExitStatus.SIGTERM, step.now());
        report.awaitRestart();
        step.events().add(restarting("definition changed"));
    }

    private void run(Optional<GracePeriod> stop) {
        var plan =
                new RunPlan(
                        spec,
                        report.run().started(),
                        () -> report.restarts() + host.failedPredecessors());
        RunPlan.Exit exit = exitOf(plan, stop);
        if (step.reached(exit.at())) {
            report.terminate(exit.status(), step.now());
            boolean restarts = spec.restartsAfter(exit.status().code());
            interrupted |= stop.isPresent() && restarts;
            if (stop.isEmpty() && restarts) {
                report.awaitRestart();
                spec.hookFailure("postStart").ifPresent(why -> report.waitFor(HOOK_FAILED, why));
            } else if (spec.role() == ContainerSpec.Role.INIT && !spec.isSidecar()) {
                report.setProbed(false, report.hasSucceeded());
            }
        } else if (stop.isEmpty() && !report.image().equals(spec.image())) {
            stopForNewSpec();
        } else {
            probe(plan);
        }
    }

    /// The earliest exit of the run: by its own command, after a failed probe, or because the pod
    /// stops.
    private RunPlan.Exit exitOf(RunPlan plan, Optional<GracePeriod> stop) {
        RunPlan.Exit exit = plan.ownExit();
        if (spec.hookFailure("postStart").isPresent()) {
            step.notices().add(warning("FailedPostStartHook", "PostStartHook failed"));
            noteKilling(killing("FailedPostStartHook"));
            var grace =
                    GracePeriod.of(report.run().started(), ContainerSpec.gracePeriod(spec.pod()));
            exit = earlier(plan.stoppedIn(grace), exit);
        }
        RunPlan.ProbeFailure failure = plan.probeFailure();
        Instant failed = failure.grace().begin();
        if (stop.isEmpty() && failed.isBefore(exit.at()) && step.reached(failed)) {
            String probe = failure.probe().toLowerCase(Locale.ROOT);
            step.notices().add(unhealthy(failure.probe()));
            noteKilling(restarting("failed " + probe + " probe"));
            return earlier(exit, plan.stoppedIn(failure.grace()));
        }
        if (stop.isPresent() && stop.get().begin().isBefore(exit.at())) {
            interrupted = true;
            noteKilling(killing("Stopping container " + spec.name()));
            return earlier(exit, plan.stoppedIn(stop.get()));
        }
        return exit;
    }

    private void noteKilling(PodEvent killing) {
        step.notices().add(killing);
        if (spec.hookFailure("preStop").isPresent()) {
            step.notices().add(warning("FailedPreStopHook", "PreStopHook failed"));
        }
    }

    private static RunPlan.Exit earlier(RunPlan.Exit one, RunPlan.Exit other) {
        return other.at().isBefore(one.at()) ? other : one;
    }

    private void probe(RunPlan plan) {
        boolean started = spec.hookFailure("postStart").isEmpty() && step.reached(plan.started());
        boolean serves = spec.role() == ContainerSpec.Role.MAIN || spec.isSidecar();
        boolean ready = serves && started && step.reached(plan.ready());
        report.setProbed(started, ready);
        if (started && !ready && plan.firstUnready().filter(step::reached).isPresent()) {
            step.notices().add(unhealthy("Readiness"));
        }
        plan.probeErrors(step::reached)
                .forEach(text -> step.notices().add(warning("Unhealthy", text)));
    }

    private boolean tryStart() {
        if (!report.hasEarlierRun() || !report.image().equals(spec.image())) {
            return tryStart(0);
        }
        Duration backoff = report.run().backoff(report.finished());
        if (step.reached(report.finished().plus(backoff))) {
            return tryStart(report.run().nextBackoffs(report.finished()));
        }
        if (!ImagePulls.isFailure(report.waitingReason())) {
            backOff(backoff);
        }
        return false;
    }

    private void backOff(Duration backoff) {
        String where = PodChecks.describe(spec.pod());
        String minutes = backoff.toMinutes() == 0 ? "" : backoff.toMinutes() + "m";
        if (!report.waitingReason().equals("CrashLoopBackOff")) {
            String message = "Back-off restarting failed container " + spec.name() + " in pod ";
            step.events().add(warning("BackOff", message + where));
        }
        report.waitFor(
                "CrashLoopBackOff",
                "back-off %s%ds restarting failed container=%s pod=%s"
                        .formatted(minutes, backoff.toSecondsPart(), spec.name(), where));
    }

    private boolean tryStart(int backoffs) {
        report.setImage(spec.image());
        if (!new ImagePulls(spec, report, host, step).areDone()) {
            return false;
        }
        Optional<String> failure = targetFailure().or(() -> host.environmentFailure(spec.json()));
        if (failure.isPresent()) {
            report.waitFor("CreateContainerConfigError", failure.get());
            step.notices().add(warning("Failed", "Error: " + failure.get()));
            return false;
        }
        report.start(spec, new RunId(step.now().truncatedTo(ChronoUnit.MILLIS), backoffs));
        step.events().add(PodEvent.normal(spec.fieldPath(), "Started", "Container started"));
        return true;
    }

    /// An ephemeral container joins the namespaces of its target, which must have been created.
    private Optional<String> targetFailure() {
        String target = spec.json().path("targetContainerName").asText("");
        return target.isEmpty() || ContainerReport.hasRun(step.status(), target)
                ? Optional.empty()
                : Optional.of("unable to find target container " + target);
    }

    private PodEvent unhealthy(String probe) {
        return warning("Unhealthy", probe + " probe failed: simulated failure");
    }

    private PodEvent restarting(String cause) {
        return killing("Container " + spec.name() + " " + cause + ", will be restarted");
    }

    private PodEvent killing(String message) {
        return PodEvent.normal(spec.fieldPath(), "Killing", message);
    }

    private PodEvent warning(String reason, String message) {
        return PodEvent.warning(spec.fieldPath(), reason, message);
    }
}
