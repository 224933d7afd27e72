package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An annotation of a pod that says how its containers behave. `NAME.CONTAINER` is for one
/// container of any kind, and `NAME` alone for those in `spec.containers`.
///
/// @param expected the valid values, for a message
public record Stage<T>(String name, String expected, Function<String, Optional<T>> parser) {

    public static final Stage<BigDecimal> CPU = quantity("cpu");
    public static final Stage<BigDecimal> MEMORY = quantity("memory");
    public static final Stage<BigDecimal> TOTAL_CPU = quantity("total-cpu");
    public static final Stage<BigDecimal> TOTAL_MEMORY = quantity("total-memory");

    static final Stage<Duration> PULLED = delay("pulled", "never");
    static final Stage<Duration> STARTED = delay("started", "never");
    static final Stage<Duration> READY = delay("ready", "never");
    static final Stage<Duration> STOPPED = delay("stopped", "never");
    static final Stage<Duration> RUN_FOR = delay("run-for", "forever");
    static final Stage<Duration> LIVE_FOR = delay("live-for", "forever");
    static final Stage<ExitStatus> EXIT_CODE =
            new Stage<>("exit-code", "a number from 0 to 255, or OOMKilled", ExitStatus::parse);
    static final Stage<Integer> FIRST_RUNS =
            new Stage<>("first-runs", "a number that is not negative", Stage::count);

    private static final Map<String, Stage<?>> BY_NAME =
            Stream.<Stage<?>>of(
                            CPU,
                            MEMORY,
                            TOTAL_CPU,
                            TOTAL_MEMORY,
                            PULLED,
                            STARTED,
                            READY,
                            STOPPED,
                            RUN_FOR,
                            LIVE_FOR,
                            EXIT_CODE,
                            FIRST_RUNS)
                    .collect(Collectors.toUnmodifiableMap(Stage::name, stage -> stage));

    private static Stage<Duration> delay(String name, String endless) {
        return new Stage<>(name, "a duration such as 10s, or " + endless, Delays::parse);
    }

    private static Stage<BigDecimal> quantity(String name) {
        BigDecimal most = BigDecimal.valueOf(Long.MAX_VALUE);
        return new Stage<>(
                name,
                "a quantity such as 250m or 1Gi",
                text ->
                        Quantity.amount(text)
                                .filter(each -> each.signum() >= 0 && each.compareTo(most) <= 0));
    }

    private static Optional<Integer> count(String text) {
        return text.matches("[0-9]{1,9}") ? Optional.of(Integer.valueOf(text)) : Optional.empty();
    }

    /// The value that is given without the name of a container; empty if it is absent or wrong.
    public Optional<T> of(KubeObject object) {
        return read(object, "");
    }

    /// The value that is given for this container by name; empty if it is absent or wrong.
    public Optional<T> ofContainer(KubeObject pod, String container) {
        return read(pod, "." + container);
    }

    private Optional<T> read(KubeObject pod, String suffix) {
        return pod.metadata().has("annotations")
                ? pod.annotation(SimulationKeys.PREFIX + name + suffix).flatMap(parser)
                : Optional.empty();
    }

    /// A message for each stage of the pod that is ignored.
    static List<String> problems(KubeObject pod, Predicate<String> isContainer) {
        List<String> problems = new ArrayList<>();
        for (Map.Entry<String, JsonNode> each : pod.metadata().path("annotations").properties()) {
            if (!each.getKey().startsWith(SimulationKeys.PREFIX)) {
                continue;
            }
            String[] parts =
                    each.getKey().substring(SimulationKeys.PREFIX.length()).split("\\.", 2);
            Stage<?> stage = BY_NAME.get(parts[0]);
            if (stage == null) {
                continue;
            }
            String ignored = "The annotation " + each.getKey() + " is ignored: ";
            if (parts.length > 1 && !isContainer.test(parts[1])) {
                problems.add(ignored + "the pod has no container " + parts[1]);
            } else if (stage.parser.apply(each.getValue().asText()).isEmpty()) {
                problems.add(ignored + "it must be " + stage.expected);
            }
        }
        return problems;
    }
}
