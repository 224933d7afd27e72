package io.leme.common.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("process")
class FreeHeapTest {
    @ParameterizedTest
    @CsvSource({"10, 30", "50, 50"})
    void aShrunkHeapKeepsItsMinimumFreeEvenWhileGrowthIsOff(int minimum, int expectedFree)
            throws Exception {
        Process process =
                ChildJvm.of(
                                Shrunk.class,
                                "-XX:+UseG1GC",
                                "-XX:InitialHeapSize=512m",
                                "-XX:MinHeapSize=8m",
                                "-XX:MaxHeapSize=512m",
                                "-XX:MinHeapFreeRatio=" + minimum,
                                "-XX:MaxHeapFreeRatio=100")
                        .start();

        String free = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).isZero();
        assertThat(Integer.parseInt(free)).isCloseTo(expectedFree, within(5));
    }

    /// Keeps 100 MB alive, shrinks the heap, and prints the percentage that is free.
    public static final class Shrunk {
        private static final List<byte[]> LIVE = new ArrayList<>();

        private Shrunk() {}

        public static void main(String[] arguments) {
            while (LIVE.size() < 100_000) {
                LIVE.add(new byte[1000]);
            }
            var freeHeap = new FreeHeap();
            freeHeap.allowGrowth(false);
            freeHeap.shrink();
            Runtime heap = Runtime.getRuntime();
            System.out.print(100 * heap.freeMemory() / heap.totalMemory());
        }
    }
}
