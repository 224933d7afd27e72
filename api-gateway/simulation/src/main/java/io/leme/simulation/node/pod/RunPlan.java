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
}
