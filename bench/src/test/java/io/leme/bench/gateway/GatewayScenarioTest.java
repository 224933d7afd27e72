package io.leme.bench.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import java.util.List;
import org.junit.jupiter.api.Test;

class GatewayScenarioTest {
    @Test
    void allIsEveryScenarioWithSmallObjects() {
        assertThat(parse("patch,all,get,first-small"))
                .hasToString(
                        "[first-small, create, memory, get, update, lease, list, watch, patch]");
    }

    @Test
    void anUnknownScenarioIsRefused() {
        assertThatThrownBy(() -> parse("get,warm"))
                .hasMessageStartingWith("--scenarios: get,warm may name only [cold, ");
    }

    @Test
    void theHeadingHasTheValuesOfFlags() {
        assertThat(command("--duration=1500ms").describe("{--pods} pods for {--duration} s"))
                .isEqualTo("2,000 pods for 1.5 s");
    }

    private static List<GatewayScenario> parse(String names) {
        return command("--scenarios=" + names)
                .scenarios(GatewayScenario.class, GatewayScenario::isInAll);
    }

    private static GatewayCommand command(String flag) {
        return new GatewayCommand(
                CommandLine.parse(BenchCommands.BENCH, List.of("gateway", flag)).check());
    }
}
