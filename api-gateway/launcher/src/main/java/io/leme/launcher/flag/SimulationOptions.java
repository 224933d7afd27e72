package io.leme.launcher.flag;

import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.simulation.config.SimulationSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The options of `leme up` for a cluster with simulated nodes.
final class SimulationOptions {
    private static final int MAX_NODES = 5000;

    private static final Option NODES =
            new Option(
                    "--nodes",
                    "N",
                    "Run controllers, a scheduler and N simulated nodes, so that workloads become"
                            + " ready (default: none of these).");
    private static final Option POD_START_DELAY =
            new Option(
                    "--pod-start-delay",
                    "DURATION",
                    "0s",
                    "With --nodes: how long the containers of a pod take to start.");
    private static final Option TIME_SCALE =
            new Option(
                    "--time-scale",
                    "FACTOR",
                    "1",
                    "With --nodes: time runs this much faster while the cluster only waits, as for"
                            + " cron jobs, TTLs and backoffs.");

    private static final Option STRICT =
            Option.ofSwitch(
                    SimulationSettings.STRICT_FLAG,
                    "false",
                    "With --nodes: nothing stands in for what only a container could do, such as"
                            + " writing a Secret or answering as a webhook.");

    static final List<Option> ALL =
            Stream.concat(
                            Stream.of(NODES, POD_START_DELAY, TIME_SCALE, STRICT),
                            SimulatedNetworkOptions.ALL.stream())
                    .toList();

    private SimulationOptions() {}

    /// Empty without `--nodes`.
    static Optional<SimulationSettings> settings(OptionValues values, List<String> problems) {
        if (!values.isGiven(NODES)) {
            ALL.stream()
                    .filter(values::isGiven)
                    .forEach(option -> problems.add(option.name() + " needs " + NODES.name()));
            return Optional.empty();
        }
        Duration delay = values.duration(POD_START_DELAY);
        if (delay.isNegative()) {
            problems.add(POD_START_DELAY.name() + " must not be negative");
        }
        int nodes = number(values, NODES, 0, MAX_NODES, problems);
        return Optional.of(
                new SimulationSettings(
                        nodes,
                        delay,
                        number(values, TIME_SCALE, 1, SimulationSettings.MAX_TIME_SCALE, problems),
                        Optional.empty(),
                        values.isOn(STRICT),
                        SimulatedNetworkOptions.settings(values, nodes, problems)));
    }

    private static int number(
            OptionValues values, Option option, long min, long max, List<String> problems) {
        int known = problems.size();
        int number = values.number(option);
        if (problems.size() == known && (number < min || number > max)) {
            problems.add("%s must be from %d to %d".formatted(option.name(), min, max));
        }
        return number;
    }
}
