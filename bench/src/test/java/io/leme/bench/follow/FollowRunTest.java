package io.leme.bench.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class FollowRunTest {
    @Test
    void measuresLagCatchUpAndADeletion(@TempDir Path directory) throws Exception {
        ServerProgram leme = ServerProgram.leme(ShortLivedJvm.options());
        var phases = new Phases(Duration.ZERO, Duration.ofMillis(300));
        var plan =
                new FollowRun.Plan(
                        leme,
                        leme,
                        1,
                        Duration.ofMillis(2),
                        new Pace.OpenLoop(50, 10),
                        300,
                        phases,
                        1,
                        Duration.ofMillis(500),
                        3000);
        var lines = new ArrayList<String>();

        assertThat(FollowRun.run(plan, directory, lines::add)).as(lines::toString).isTrue();

        assertThat(String.join("\n", lines))
                .containsSubsequence(
                        "no watcher",
                        "one watcher",
                        "catch-up",
                        "standby",
                        "lag: ",
                        "deletion of 3,000 keys",
                        "the hashes are equal")
                .doesNotContain(" 0 compactions");
    }

    @Test
    void aRevisionLagsFromItsAcknowledgementToItsEvent() throws Exception {
        var lags = new RevisionLags();
        lags.arrived(2, 100);
        lags.acknowledged(2, 200);
        lags.acknowledged(3, 300);
        assertThat(lags.isComplete(1)).isFalse();

        lags.arrived(3, 1300);

        assertThat(lags.isComplete(2)).isTrue();
        assertThat(lags.millis(50)).isZero();
        assertThat(lags.millis(100)).isEqualTo(0.001);
    }
}
