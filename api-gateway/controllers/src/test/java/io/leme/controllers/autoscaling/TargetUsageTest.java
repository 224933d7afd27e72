package io.leme.controllers.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetUsageTest {
    private static final Instant NOW = Instant.parse("2026-11-23T00:00:00Z");

    /// Times are in seconds before now. The sample covers the last 30.
    @ParameterizedTest
    @CsvSource({
        "60, True, 30, true",
        "60, True, 29, false",
        "60, False, 40, false",
        "60, Unknown, 40, true",
        "300, True, 1, true",
        "600, False, 571, false",
        "600, False, 570, true",
        "-9000, True, -9010, true"
    })
    void theCpuOfAPodCountsOnceItHasStartedUp(
            int started, String ready, int changed, boolean counts)
            throws MetricUnavailableException {
        KubeObject pod = pod("tested", started, ready, changed);
        var usage = new TargetUsage(() -> List.of(sample("tested"), sample("old")));

        var samples =
                usage.of(
                        new PodResource("cpu", ""),
                        List.of(pod, pod("old", 900, "True", 890)),
                        NOW);

        assertThat(samples.measured().containsKey(pod)).isEqualTo(counts);
    }

    private static KubeObject pod(String name, int started, String ready, int changed) {
        ObjectNode pod = ApiKind.POD.newObject("default", name);
        pod.putObject("status")
                .put("phase", "Running")
                .put("startTime", NOW.minusSeconds(started).toString())
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", ready)
                .put("lastTransitionTime", NOW.minusSeconds(changed).toString());
        return new KubeObject(ApiKind.POD, pod);
    }

    private static KubeObject sample(String pod) {
        ObjectNode sample = ApiKind.POD_METRICS.newObject("default", pod).put("window", "30s");
        sample.putArray("containers").addObject().putObject("usage").put("cpu", "1");
        return new KubeObject(ApiKind.POD_METRICS, sample);
    }
}
