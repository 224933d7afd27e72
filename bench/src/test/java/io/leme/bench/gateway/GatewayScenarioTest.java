package io.leme.bench.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class GatewayScenarioTest {
    @Test
    void allIsEveryScenarioWithSmallObjects() {
        assertThat(GatewayScenario.parseAll(List.of("patch", "all", "get", "first-small")))
                .map(GatewayScenario::title)
                .containsExactly(
                        "first-small",
                        "create",
                        "memory",
                        "get",
                        "update",
                        "lease",
                        "list",
                        "watch",
                        "patch");
    }

    @Test
    void anUnknownScenarioIsRefused() {
        assertThatThrownBy(() -> GatewayScenario.parseAll(List.of("get", "warm")))
                .hasMessage("no scenario warm");
    }
}
