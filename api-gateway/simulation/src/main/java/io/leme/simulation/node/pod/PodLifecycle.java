package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.StatusEdits;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.view.PodPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Computes the next status of a pod that is neither Succeeded nor Failed.
public final class PodLifecycle {
    private final KubeObject pod;
    private final PodHost host;
    private final PodStep step;
    private final ObjectNode status;
    private final PodConditions conditions;
    private final List<ContainerLifecycle> inits;
    private final List<ContainerLifecycle> mains;
    private final List<ContainerLifecycle> ephemerals;

    private PodLifecycle(KubeObject pod, PodHost host, Instant now) {
        this.pod = pod;
        this.host = host;
        this.step = new PodStep(pod, now);
        this.status = step.status();
        this.conditions = new PodConditions(pod, step);
        this.inits = containers(ContainerSpec.Role.INIT);
        this.mains = containers(ContainerSpec.Role.MAIN);
        this.ephemerals = containers(ContainerSpec.Role.EPHEMERAL);
    }

    /// Makes all changes that are due by `now` at once, so that a pod without delays needs one
    /// write.
    public static PodStep step(KubeObject pod, PodHost host, Instant now) {
        return new PodLifecycle(pod, host, now).advance();
    }

    /// Fails a pod that its node does not admit.
    public static PodStep reject(KubeObject pod, PodHost.Refusal refusal, Instant now) {
        var step = new PodStep(pod, now);
        step.status()
                .put("phase", PodPhase.FAILED.text())
                .put("reason", refusal.reason())
                .put("message", "Pod was rejected: " + refusal.message())
                .put("startTime", KubernetesTime.seconds(now));
        StatusEdits.putObservedGeneration(pod, step.status());
        step.events().add(PodEvent.warning("", refusal.reason(), refusal.message()));
        return step;
    }

    private List<ContainerLifecycle> containers(ContainerSpec.Role role) {
        List<ContainerLifecycle> all = new ArrayList<>();
        for (JsonNode each : pod.spec().path(role.specList)) {
            all.add(new ContainerLifecycle(new ContainerSpec(pod, role, each), host, step));
        }
        return all;
    }

    private Stream<ContainerLifecycle> all() {
        return Stream.of(inits, mains, ephemerals).flatMap(List::stream);
    }

    private PodStep advance() {
        accept();
        Optional<PodEnding> ending = PodEnding.of(pod, host, step);
        if (ending.isPresent()) {
            stop(ending.get());
        } else if (hasSandbox()) {
            PodResize.apply(
                    pod, host, step, Stream.concat(inits.stream(), mains.stream()).toList());
            run();
        }
        boolean over =
                (ending.isPresent() ? !isWorking() : isWorkDone())
                        && stopCompanions(ending.map(PodEnding::grace));
        if (over) {
            finish();
        } else {
            boolean begun = mains.stream().allMatch(each -> each.report().hasRun());
            status.put("phase", (begun ? PodPhase.RUNNING : PodPhase.PENDING).text());
        }
        conditions.update(inits, mains, isInitialized());
        return step;
    }

    private void accept() {
        StatusEdits.putObservedGeneration(pod, status);
        if (!status.has("startTime")) {
            status.put("startTime", KubernetesTime.seconds(step.now()));
        }
        setAddress("hostIP", host.hostIp());
        Stage.problems(pod, name -> all().anyMatch(each -> each.spec().name().equals(name)))
                .forEach(text -> step.notices().add(PodEvent.warning("", "InvalidStage", text)));
    }

    private void setAddress(String field, String address) {
        if (!address.equals(status.path(field).textValue())) {
            status.put(field, address).putArray(field + "s").addObject().put("ip", address);
        }
    }

    /// Gives the pod its address once its volumes are mounted and the start delay is over.
    private boolean hasSandbox() {
        if (status.has("podIP")) {
            return true;
        }
        Optional<PodEvent> failure =
                host.mountFailure()
                        .map(text -> PodEvent.warning("", "FailedMount", text))
                        .or(() ->
                                PodChecks.sandboxFailure(pod)
                                        .map(text ->
                                                PodEvent.warning(
                                                        "", "FailedCreatePodSandBox", text)));
        failure.ifPresent(step.notices()::add);
        if (failure.isPresent() || !step.reached(host.startsAt())) {
            return false;
        }
        boolean shared = pod.spec().path("hostNetwork").asBoolean();
        setAddress("podIP", shared ? host.hostIp() : host.newPodIp());
        return true;
    }

    private void run() {
        boolean mayStart = true;
        for (ContainerLifecycle init : inits) {
            init.advance(mayStart || init.report().hasRun());
            mayStart &= init.isInitialized();
        }
        boolean initialized = isInitialized();
        mains.forEach(each -> each.advance(initialized));
        ephemerals.forEach(each -> each.advance(true));
    }

    /// A sidecar that restarts later does not undo the initialization.
    private boolean isInitialized() {
        return inits.stream().allMatch(ContainerLifecycle::isInitialized)
                || mains.stream().anyMatch(each -> each.report().hasRun());
    }

    /// The containers whose exits decide the phase.
    private Stream<ContainerLifecycle> workers() {
        return Stream.concat(inits.stream(), mains.stream())
                .filter(each -> !each.spec().isSidecar());
    }

    private boolean isWorking() {
        return workers().anyMatch(each -> each.report().isRunning());
    }

    private boolean isWorkDone() {
        return mains.stream().allMatch(each -> each.report().isTerminated())
                || inits.stream()
                        .filter(each -> !each.spec().isSidecar())
                        .map(ContainerLifecycle::report)
                        .anyMatch(report -> report.isTerminated() && !report.hasSucceeded());
    }

    private void stop(PodEnding ending) {
        workers().forEach(each -> each.stop(ending.grace()));
        if (ending.failure().isEmpty() || workers().noneMatch(ContainerLifecycle::wasInterrupted)) {
            return;
        }
        PodHost.Refusal failure = ending.failure().get();
        status.put("reason", failure.reason()).put("message", failure.message());
        if (failure.reason().equals(PodEnding.EVICTED)) {
            conditions.set(
                    StatusEdits.DISRUPTION_TARGET, true, "TerminationByKubelet", failure.message());
            step.notices().add(PodEvent.warning("", failure.reason(), failure.message()));
        } else {
            step.notices().add(PodEvent.normal("", failure.reason(), failure.message()));
        }
    }

    /// Stops the ephemeral containers and then the sidecars, one at a time and in the reverse order
    /// of the spec.
    ///
    /// @param ofPod the grace period of a pod that is told to stop; empty if the pod ends by itself
    /// @return whether all have ended
    private boolean stopCompanions(Optional<GracePeriod> ofPod) {
        Instant begin =
                workers()
                        .map(each -> each.report().finished())
                        .reduce(ofPod.map(GracePeriod::begin).orElse(Instant.EPOCH), Delays::later);
        Instant end =
                ofPod.map(GracePeriod::end).orElse(begin.plus(ContainerSpec.gracePeriod(pod)));
        for (ContainerLifecycle each : all().toList().reversed()) {
            if (each.report().isRunning()) {
                each.stop(new GracePeriod(begin, end));
                if (each.report().isRunning()) {
                    return false;
                }
            }
            begin = Delays.later(begin, each.report().finished());
        }
        return true;
    }

    private void finish() {
        boolean initialized = isInitialized();
        all().filter(each -> each.report().isWaiting())
                .filter(each -> initialized || each.report().hasRun())
                .forEach(each -> each.report().abandon());
        boolean succeeded =
                !status.has("reason")
                        && mains.stream().allMatch(each -> each.report().hasSucceeded());
        status.put("phase", (succeeded ? PodPhase.SUCCEEDED : PodPhase.FAILED).text());
    }

    /// Why a pod is stopped before its containers have ended.
    ///
    /// @param failure the reason and message for the status; empty for a deletion, where the exit
    ///   codes decide the phase
    record PodEnding(GracePeriod grace, Optional<PodHost.Refusal> failure) {
        static final String EVICTED = "Evicted";

        private static final PodHost.Refusal DEADLINE =
                new PodHost.Refusal(
                        "DeadlineExceeded",
                        "Pod was active on the node longer than the specified deadline");

        /// Empty while the pod may run.
        static Optional<PodEnding> of(KubeObject pod, PodHost host, PodStep step) {
            Optional<PodHost.Refusal> eviction =
                    host.eviction().map(message -> new PodHost.Refusal(EVICTED, message));
            if (eviction.isPresent()) {
                return Optional.of(
                        new PodEnding(GracePeriod.of(step.now(), Duration.ZERO), eviction));
            }
            if (pod.isTerminating()) {
                long seconds = pod.metadata().path("deletionGracePeriodSeconds").asLong();
                var grace = GracePeriod.of(host.deletedAt(), Delays.seconds(seconds));
                return Optional.of(new PodEnding(grace, Optional.empty()));
            }
            JsonNode limit = pod.spec().path("activeDeadlineSeconds");
            if (!limit.isNumber()) {
                return Optional.empty();
            }
            return ApiFields.time(step.status().path("startTime"))
                    .map(start -> start.plus(Delays.seconds(limit.asLong())))
                    .filter(step::reached)
                    .map(deadline -> GracePeriod.of(deadline, ContainerSpec.gracePeriod(pod)))
                    .map(grace -> new PodEnding(grace, Optional.of(DEADLINE)));
        }
    }
}
