package io.leme.simulation.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulatedNodeLifecycleTest extends ClusterFixture {
    @Test
    void theGracePeriodOfASimulatedNodeThatIsToldToBeSilentRunsInClusterTime() {
        run(SimulatedNodeLifecycle::register);
        String node =
                """
                metadata: {name: %s, labels: {%s}, annotations: {simulation.leme.io/state: silent}}
                status: {conditions: [{type: Ready, status: 'True'}]}
                """;
        create(ApiKind.NODE, node.formatted("a", "simulation.leme.io/node: 'true'"));
        create(ApiKind.NODE, node.formatted("b", ""));

        assertThat(statesAfterSkipping(49)).containsExactly("True", "True");
        assertThat(statesAfterSkipping(1)).containsExactly("Unknown", "True");
    }

    private List<String> statesAfterSkipping(int seconds) {
        clock.skip(Duration.ofSeconds(seconds));
        settle();
        return list(ApiKind.NODE).stream()
                .map(node -> node.asNode().ready().json().path("status").asText())
                .toList();
    }
}
