package io.leme.controllers.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.informer.InformerEvent;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.placement.Taint;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZonesTest extends NodeLifecycleFixture {
    @ParameterizedTest
    @CsvSource({
        "1, 2, 10",
        "3, 3, 10",
        "2, 3,",
        "9, 11,",
        "10, 12, 10",
        "1, 49,",
        "1, 50, 100",
        "0, 60, 10"
    })
    void aZoneThatIsMostlyButNotWhollyDownEvictsSlowlyOrNotAtAll(
            int ready, int failed, @Nullable Long seconds) {
        assertThat(Zones.interval(ready, failed).map(Duration::toSeconds))
                .isEqualTo(Optional.ofNullable(seconds));
    }

    /// A node is named after its zone. Those of the zone `x` are excluded from the counts.
    @ParameterizedTest
    @CsvSource({
        "a1, a2 a3, 1, 2",
        "a1 b1, a2 b2, 2, 2",
        "a1, b1 b2 b3, 1, 2",
        "a1 a2, a3 a4 a5, 0, 0",
        "a1 b1 b2 b3, a2 a3 a4 b4, 1, 1",
        "x1, a1 b1, 0, 0",
        "a1, x1, 1, 1"
    })
    void nodesThatFailTogetherAreJudgedByZone(String ready, String failed, int first, int second) {
        start(ready + " " + failed);
        Stream.of(failed.split(" ")).forEach(node -> post(node, "Ready", "Unknown"));

        advanceSeconds(14);
        assertThat(evicting()).isEqualTo(first);
        advanceSeconds(1);
        assertThat(evicting()).isEqualTo(second);
    }

    @ParameterizedTest
    @CsvSource({"a1 a2, a1 a2", "a1 a2 a3 a4, a1 a2 a3"})
    void theFirstNodeThatReturnsLeavesTheOthersTimeToFollow(String all, String failed) {
        start(all);
        Stream.of(failed.split(" ")).forEach(node -> post(node, "Ready", "Unknown"));
        advanceSeconds(22);
        post("a1", "Ready", "True");
        stepTimeOfDay(Duration.ofHours(1));

        advanceSeconds(9);
        assertThat(evicting()).isZero();
        advanceSeconds(1);
        assertThat(evicting()).isOne();
    }

    @Test
    void aDeletedNodeLeavesTheCountThatItWasIn() {
        var zones = new Zones();
        createNode("a");
        zones.update(new InformerEvent.Added(get(ApiKind.NODE, "a")), MonotonicTime.LONG_AGO);
        post("a", "Ready", "Unknown");

        zones.update(new InformerEvent.Deleted(get(ApiKind.NODE, "a")), MonotonicTime.LONG_AGO);
        zones.update(new InformerEvent.Added(get(ApiKind.NODE, "a")), MonotonicTime.LONG_AGO);

        assertThat(zones.isOutage()).isTrue();
    }

    private void start(String nodes) {
        run(NodeLifecycleController::register);
        for (String node : nodes.split(" ", -1)) {
            createNode(node);
            String label =
                    node.startsWith("x")
                            ? "node.kubernetes.io/exclude-disruption"
                            : "topology.kubernetes.io/zone";
            patch(
                    ApiKind.NODE,
                    node,
                    "metadata: {labels: {%s: %s}}".formatted(label, node.charAt(0)));
        }
    }

    private long evicting() {
        return list(ApiKind.NODE).stream()
                .filter(node -> Taint.ofNode(node).stream().anyMatch(Taint::evicts))
                .count();
    }
}
