package io.leme.store.ratis.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.leadership.QuorumWatchdog.DiskStallDetector;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DiskStallDetectorTest {
    private static final long PATIENCE = 2_000;

    private final DiskStallDetector disk = new DiskStallDetector(Duration.ofNanos(PATIENCE));

    @Test
    void aDiskHangsWhenItStandsWhereTheOthersWentOn() {
        assertThat(disk.isStalled(7, 9, 0)).isFalse();
        assertThat(disk.isStalled(7, 9, PATIENCE)).isFalse();
        assertThat(disk.isStalled(7, 9, PATIENCE + 1)).isTrue();
    }

    @Test
    void aSlowOneComesAlong() {
        for (int step = 0; step < 9; step++) {
            assertThat(disk.isStalled(step, 9, step * PATIENCE)).isFalse();
        }
    }

    @Test
    void whereAllStandNoneIsBetter() {
        assertThat(disk.isStalled(7, 7, 0)).isFalse();
        assertThat(disk.isStalled(7, 7, 10 * PATIENCE)).isFalse();
        assertThat(disk.isStalled(7, 9, 11 * PATIENCE)).isFalse();
    }

    @Test
    void aPauseOfTheWholeProcessDoesNotCount() {
        assertThat(disk.isStalled(7, 9, 0)).isFalse();
        disk.reset(10 * PATIENCE);
        assertThat(disk.isStalled(7, 9, 11 * PATIENCE)).isFalse();
    }
}
