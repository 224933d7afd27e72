package io.leme.bench.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.cost.ProcessorProfiler.Part;
import io.leme.bench.cost.ThreadTimes.NamedTime;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ProcessorProfilerTest {
    @Test
    void theJvmGetsItsOwnThreadsAndThoseThatHaveEnded() {
        var threads =
                new ThreadTimes(
                        Map.of(
                                "1", new NamedTime("http-6-1", 1),
                                "2", new NamedTime("ForkJoinPool-1-", 2),
                                "3", new NamedTime("peer-loop-4-1", 10),
                                "4", new NamedTime("rocksdb:high", 20),
                                "5", new NamedTime("C2 CompilerThre", 100),
                                "6", new NamedTime("GC Thread#0", 200)));

        assertThat(ProcessorProfiler.divide(threads, 1333))
                .isEqualTo(Map.of(Part.PORT, 3L, Part.MEMBERS, 30L, Part.JVM, 1300L));
    }
}
