package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// The times of one run of a container, which follow from its command, its probes and its stages.
final class RunPlan {
    private final ContainerSpec spec;
    private final Instant start;
    private final boolean staged;
    private final ProbeSchedule startup;

    /// The end of a run.
    record Exit(Instant at, ExitStatus status) {}

    /// A failed probe, after which the node stops the container.
    ///
    /// @param probe `Startup` or `Liveness`
    record ProbeFailure(String probe, GracePeriod grace) {}

    /// @param earlierRuns asked only if the stages are limited to the first runs
    RunPlan(ContainerSpec spec, Instant start, LongSupplier earlierRuns) {
        this.spec = spec;
        this.start = start;
        this.staged =
                spec.stage(Stage.FIRST_RUNS).map(n -> earlierRuns.getAsLong() < n).orElse(true);
        this.startup = ProbeSchedule.of(spec.json(), "startupProbe", start, start);
    }

    Instant started() {
        return startup.passes(after(Stage.STARTED, Duration.ZERO));
    }

    Instant ready() {
        return probe("readinessProbe").passes(after(Stage.READY, Duration.ZERO));
    }

    /// When the readiness probe fails for the first time; empty if it never does.
    Optional<Instant> firstUnready() {
        ProbeSchedule readiness = probe("readinessProbe");
        return Optional.of(readiness.first())
                .filter(_ -> !readiness.probe().isMissingNode() && readiness.error().isEmpty())
                .filter(after(Stage.READY, Duration.ZERO)::isAfter);
    }

    /// A message for each probe that can't be tried, once its first attempt is due.
    List<String> probeErrors(Predicate<Instant> isDue) {
        List<String> errors = new ArrayList<>();
        for (String name : List.of("Startup", "Liveness", "Readiness")) {
            ProbeSchedule schedule =
                    name.equals("Startup")
                            ? startup
                            : probe(name.toLowerCase(Locale.ROOT) + "Probe");
            schedule.error()
                    .filter(_ -> isDue.test(schedule.first()))
                    .ifPresent(why ->
                            errors.add(
                                    name + " probe errored and resulted in unknown state: " + why));
        }
        return errors;
    }

    /// The exit if nothing stops the container. With the stage `exit-code` but no `run-for`, a
    /// command that would run for ever exits at once.
    Exit ownExit() {
        CommandOutcome command = CommandOutcome.of(spec);
        Optional<ExitStatus> told = stage(Stage.EXIT_CODE);
        boolean cut = told.isPresent() && !Delays.isFinite(command.runFor());
        return new Exit(
                after(Stage.RUN_FOR, cut ? Duration.ZERO : command.runFor()),
                told.orElseGet(() -> ExitStatus.of(command.exitCode())));
    }

    /// The first probe that fails. If none does, its time is [Delays#ENDLESS] away.
    ProbeFailure probeFailure() {
        Instant givenUp = startup.fails(start);
        if (givenUp.isBefore(started())) {
            return failure("Startup", startup, givenUp);
        }
        ProbeSchedule liveness = probe("livenessProbe");
        return failure("Liveness", liveness, liveness.fails(after(Stage.LIVE_FOR, Delays.ENDLESS)));
    }

    private ProbeFailure failure(String name, ProbeSchedule schedule, Instant at) {
        JsonNode own = schedule.probe().path("terminationGracePeriodSeconds");
        Duration grace =
                own.isNumber()
                        ? Delays.seconds(own.asLong())
                        : ContainerSpec.gracePeriod(spec.pod());
        return new ProbeFailure(name, GracePeriod.of(at, grace));
    }

    /// The exit after SIGTERM: 0 for a long-running container, 143 for others, and 137 if the grace
    /// period ends first.
    Exit stoppedIn(GracePeriod grace) {
        Duration own = spec.stage(Stage.STOPPED).orElse(Duration.ZERO);
        Instant done = grace.begin().plus(spec.preStop()).plus(own);
        if (!done.isBefore(grace.end())) {
            return new Exit(grace.end(), ExitStatus.SIGKILL);
        }
        return new Exit(done, spec.isLongRunning() ? ExitStatus.COMPLETED : ExitStatus.SIGTERM);
    }

    private ProbeSchedule probe(String field) {
        return ProbeSchedule.of(spec.json(), field, start, started());
    }

    private Instant after(Stage<Duration> stage, Duration usual) {
        return start.plus(stage(stage).orElse(usual));
    }

    private <T> Optional<T> stage(Stage<T> stage) {
        return staged ? spec.stage(stage) : Optional.empty();
    }

    /// The times at which a probe runs. An absent probe passes as soon as the container is healthy,
    /// and never fails.
    ///
    /// @param first the time of the first attempt
    /// @param error why no attempt can be made. A kubelet then counts neither a success nor a
    ///   failure.
    record ProbeSchedule(JsonNode probe, Instant first, Optional<String> error) {
        /// @param enabled no attempt is made before this time
        static ProbeSchedule of(
                JsonNode container, String field, Instant containerStart, Instant enabled) {
            JsonNode probe = container.path(field);
            Duration delay = Delays.seconds(probe.path("initialDelaySeconds").asLong());
            return new ProbeSchedule(
                    probe,
                    Delays.later(containerStart.plus(delay), enabled),
                    PodChecks.portFailure(container, probe));
        }

        /// When the probe reaches its success threshold, if all attempts since `from` succeed.
        Instant passes(Instant from) {
            return probe.isMissingNode()
                    ? Delays.later(first, from)
                    : attempt(from, probe.path("successThreshold").asLong(1));
        }

        /// When the probe reaches its failure threshold, if all attempts since `from` fail.
        Instant fails(Instant from) {
            return probe.isMissingNode()
                    ? first.plus(Delays.ENDLESS)
                    : attempt(from, probe.path("failureThreshold").asLong(3));
        }

        /// The time of the nth attempt that is not before `from`.
        private Instant attempt(Instant from, long nth) {
            if (error.isPresent()) {
                return first.plus(Delays.ENDLESS);
            }
            long period = Math.max(1, probe.path("periodSeconds").asLong(10));
            long lateMillis = from.toEpochMilli() - first.toEpochMilli();
            long earlier = Math.max(0, Math.ceilDiv(lateMillis, period * 1000));
            return first.plus(Delays.seconds((earlier + nth - 1) * period));
        }
    }
}
