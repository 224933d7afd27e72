package io.leme.common.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HeapGrowthTest {
    private final AtomicLong markings = new AtomicLong();
    private final AtomicLong young = new AtomicLong();
    private final List<Boolean> changes = new ArrayList<>();
    private final HeapGrowth growth =
            new HeapGrowth(
                    markings::get, young::get, () -> 5 * HeapGrowth.BYTES_PER_SECOND, changes::add);

    @Test
    void growthIsAllowedAfterAMarkingForATimeInProportionToTheHeap() {
        growth.observe(1000);
        assertThat(changes).containsExactly(false);

        markings.incrementAndGet();
        growth.observe(2000);
        markings.incrementAndGet();
        growth.observe(6000);
        young.addAndGet(100);
        growth.observe(10_999);
        assertThat(changes).containsExactly(false, true);

        growth.observe(11_000);
        assertThat(changes).containsExactly(false, true, false);
    }

    @Test
    void underALightLoadItIsAllowedUntilEnoughYoungCollectionsHavePassed() {
        young.set(100);
        markings.incrementAndGet();
        growth.observe(1000);

        young.addAndGet(HeapGrowth.YOUNG_COLLECTIONS - 1);
        growth.observe(600_000);
        assertThat(changes).isEmpty();

        young.incrementAndGet();
        growth.observe(601_000);
        assertThat(changes).containsExactly(false);
    }

    @Test
    @Tag("process")
    void aJvmWithG1GetsItsOwnOptionBackAfterAMarking() throws Exception {
        Process process =
                ChildJvm.of(
                                Marked.class,
                                "-XX:+UseG1GC",
                                "-XX:+ExplicitGCInvokesConcurrent",
                                "-XX:MinHeapFreeRatio=37")
                        .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).isEqualTo("0 37");
        assertThat(process.waitFor()).isZero();
    }

    /// Prints `MinHeapFreeRatio` before and after a marking cycle.
    public static final class Marked {
        private Marked() {}

        public static void main(String[] arguments) {
            HeapGrowth growth = HeapGrowth.ofProcess(new FreeHeap());
            String before = optionAt(growth, 1);
            System.gc();
            System.out.print(before + " " + optionAt(growth, 2));
        }

        private static String optionAt(HeapGrowth growth, long millis) {
            growth.observe(millis);
            return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption(FreeHeap.MIN_FREE)
                    .getValue();
        }
    }
}
