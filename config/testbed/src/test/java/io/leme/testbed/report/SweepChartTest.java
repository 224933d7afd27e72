package io.leme.testbed.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.testbed.load.Measurement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class SweepChartTest {
    @Test
    void latencyIsPlottedOverTheLoadsOfOneRoundTripAndSize() {
        String page =
                page(
                        sample("leme", 2, 1000, 3000, 10),
                        sample("leme", 2, 100, 3000, 5),
                        sample("etcd", 2, 100, 3000, 10),
                        sample("leme", 40, 500, 3000, 90));

        assertThat(page)
                .containsOnlyOnce("Latency over load")
                .contains("Latency over load, round trip 2 ms, 3000 bytes")
                .contains("class='line l0' points='75.0,95.0 395.0,10.0 '")
                .contains("class='line l1' points='75.0,10.0 '")
                .doesNotContain("over its size");
    }

    @Test
    void cpuTimeIsPlottedOverTheSizesOfOneRoundTripAndLoad() {
        String page =
                page(
                        sample("leme", 2, 300, 300, 100),
                        sample("leme", 2, 300, 3000, 200),
                        sample("leme", 2, 300, 30_000, 400));

        assertThat(page)
                .contains("CPU time of a write over its size, round trip 2 ms, 300 a second")
                .contains("points='75.0,137.5 235.0,95.0 395.0,10.0 '")
                .doesNotContain("over load");
    }

    private static String page(Sample... samples) {
        return HtmlPage.of(new Results("a test", List.of(samples), List.of()));
    }

    private static Sample sample(String server, int roundTrip, int rate, int bytes, double value) {
        var point = new Sample.LoadPoint(roundTrip, rate, bytes);
        return new Sample(
                point.toString(),
                server,
                1,
                Map.of(Figure.P50, value, Figure.P99, value, Figure.CPU, value),
                new Measurement(1, 1, new Histogram(3), 0, Optional.empty()),
                Optional.of(point));
    }
}
