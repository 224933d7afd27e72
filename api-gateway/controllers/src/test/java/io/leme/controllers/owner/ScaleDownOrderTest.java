package io.leme.controllers.owner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.Condition;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaleDownOrderTest {
    private static final Instant NOW = Instant.parse("2026-11-23T00:00:00Z");

    /// A pod is its phase, the seconds for which it has been ready, its restarts and its age.
    @ParameterizedTest
    @CsvSource({
        "Pending no 0 900, Unknown no 5 1",
        "Unknown no 0 900, Running no 5 1",
        "Running no 0 900, Running undated 5 1",
        "Running undated 0 900, Running 0 5 1",
        "Running 10 0 900, Running 100 5 100",
        "Running 10 2 900, Running 10 1 10",
        "Running 10 1 10, Running 10 1 900"
    })
    void jobsAndSetsGiveUpThePodThatHasComeLessFar(String first, String second) {
        List<KubeObject> pods = List.of(pod("a", second), pod("b", first));

        assertThat(ScaleDownOrder.ofJob(pods, NOW)).isEqualTo(pods.reversed());
        assertThat(ScaleDownOrder.first(1, pods, List.of(), NOW)).containsExactly(pods.getLast());
    }

    private static KubeObject pod(String name, String text) {
        String[] fields = text.split(" ", -1);
        ObjectNode pod = ApiKind.POD.newObject("default", name);
        pod.withObjectProperty("metadata")
                .put("uid", name)
                .put("creationTimestamp", ago(fields[3]));
        ObjectNode status = pod.putObject("status").put("phase", fields[0]);
        status.putArray("containerStatuses")
                .addObject()
                .put("restartCount", Integer.parseInt(fields[2]));
        ObjectNode ready = Condition.of("Ready", !fields[1].equals("no"), "", "");
        if (Character.isDigit(fields[1].charAt(0))) {
            ready.put("lastTransitionTime", ago(fields[1]));
        }
        status.putArray("conditions").add(ready);
        return new KubeObject(ApiKind.POD, pod);
    }

    private static String ago(String seconds) {
        return NOW.minusSeconds(Long.parseLong(seconds)).toString();
    }
}
