package io.leme.bench.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SoakRunTest {
    @ParameterizedTest
    @CsvSource({
        "50 60 70 80 90 100 110 120 130, true",
        "80 80 80 80 80 80 80 95 99, true",
        "40 60 78 80 81 79 82 80 81, false",
        "80 80 80 80 80 80 80 80 200, false"
    })
    void growthIsNeitherTheFirstFillingNorOnePeak(String heap, boolean grows) {
        assertThat(SoakRun.grows(Stream.of(heap.split(" ")).map(Long::valueOf).toList()))
                .isEqualTo(grows);
    }
}
