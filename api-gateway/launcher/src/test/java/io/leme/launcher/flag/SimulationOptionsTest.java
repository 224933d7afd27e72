package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulationOptionsTest {
    @Test
    void nothingIsSimulatedUnlessNodesAreAskedFor() {
        assertThat(cluster()).isEmpty();
        assertThat(cluster("--nodes=0"))
                .contains(
                        new SimulationSettings(
                                0,
                                Duration.ZERO,
                                1,
                                Optional.empty(),
                                false,
                                NetworkSettings.STANDARD));
        assertThat(cluster("--nodes", "3", "--pod-start-delay=1.5s", "--time-scale=60"))
                .contains(
                        new SimulationSettings(
                                3,
                                Duration.ofMillis(1500),
                                60,
                                Optional.empty(),
                                false,
                                NetworkSettings.STANDARD));
        assertThat(cluster("--nodes=1", "--strict-simulation"))
                .contains(
                        new SimulationSettings(
                                1,
                                Duration.ZERO,
                                1,
                                Optional.empty(),
                                true,
                                NetworkSettings.STANDARD));
    }

    @ParameterizedTest
    @CsvSource({
        "--time-scale=60, --time-scale needs --nodes",
        "--nodes=-1, --nodes must be from 0 to 5000",
        "--nodes=many, --nodes: many is not a number",
        "--nodes=1 --time-scale=0, --time-scale must be from 1 to 604800",
        "--nodes=1 --pod-start-delay=-1s, --pod-start-delay must not be negative"
    })
    void aWrongValueIsNamed(String line, String problem) {
        assertThatThrownBy(() -> cluster(line.split(" "))).hasMessageContaining(problem);
    }

    private static Optional<SimulationSettings> cluster(String... words) {
        return ParsedFlags.up(words).cluster();
    }
}
