package io.leme.bench.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@EnabledOnOs(OS.LINUX)
final class CostRunTest {
    @TempDir private Path root;

    @Test
    void countsAtLeastWhatAQuorumNeeds() throws Exception {
        var columns =
                CostRun.measure(
                        List.of(3000), 4, Duration.ofMillis(50), ShortLivedJvm.options(), root);

        assertThat(columns)
                .extracting(column -> column.get("for each put"))
                .containsExactly("3000 B, leader", "3000 B, follower");
        for (String count : List.of("wake-ups", "peer messages", "syncs", "allocated, KB")) {
            assertThat(Double.valueOf(columns.getFirst().get(count).replace(",", "")))
                    .as(count)
                    .isGreaterThanOrEqualTo(2);
        }
    }
}
