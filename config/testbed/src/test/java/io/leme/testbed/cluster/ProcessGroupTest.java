package io.leme.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessGroupTest {
    @Test
    void cpuTimeIsTheSumOfUserAndKernelTicks() {
        String stat = "42 (a (b) c) S 1 42 42 0 -1 4194560 1 2 3 4 250 50 0 0 20 0 9 0 100";

        assertThat(ProcFiles.cpuSeconds(stat)).isEqualTo(3.0);
    }

    @Test
    void residentMemoryIsReadInKibibytes() {
        assertThat(ProcFiles.number("Name:\tx\nVmRSS:\t    2048 kB", "VmRSS")).isEqualTo(2048);
        assumeTrue(Files.exists(Path.of("/proc/self/status")));
        assertThat(ProcessGroup.DRIVER.largestResidentBytes()).isBetween(16L << 20, 16L << 30);
    }

    @Test
    void aProcessThatDoesNotExistUsesNothing() {
        ProcessGroup gone = () -> List.of(Long.MAX_VALUE);

        assertThat(gone.cpuSeconds()).isZero();
        assertThat(gone.largestResidentBytes()).isZero();
    }
}
