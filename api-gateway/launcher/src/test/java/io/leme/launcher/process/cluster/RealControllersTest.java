package io.leme.launcher.process.cluster;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The built-in controller manager and scheduler beside the real ones.
@Tag("process")
class RealControllersTest {
    /// The real components do not follow the time scale.
    private static final Map<String, String> IN_REAL_TIME =
            Map.of("schedule", "* * * * *", "time-scale", "1");

    private static final Duration SETTLE_BOUND = Duration.ofSeconds(20);
    private static final int PODS_PER_NAMESPACE = 10;

    @TempDir private Path folder;

    @BeforeEach
    void require() {
        Programs.require("kubectl", "kube-controller-manager", "kube-scheduler");
    }

    @Test
    void theSameStoryGivesTheSameObjectsButForTheExplainedDifferences() throws Exception {
        try (var builtIn = UpWithNodes.start(folder.resolve("built-in"));
                var real = UpWithNodes.start(folder.resolve("real"))) {
            real.startRealComponents();
            tellBoth(builtIn, real, "workloads.txt");

            assertThat(String.join("\n", lastingViolations(builtIn, real))).isEmpty();

            tellBoth(builtIn, real, "teardown.txt");
        }
    }

    @Test
    void aHandoverInEitherDirectionNeitherReplacesNorDoublesAPod() throws Exception {
        try (var cluster = UpWithNodes.start(folder)) {
            Path seen = folder.resolve("pods.out");
            Process watch =
                    cluster.client("kubectl")
                            .start(
                                    "get pods -A -w --no-headers -o custom-columns=:.metadata.uid",
                                    seen);
            try {
                String first = deploy(cluster, "first");

                cluster.startRealComponents();
                awaitSync(cluster, "first", 1);
                String second = deploy(cluster, "second");
                assertThat(ownedObjects(cluster, "first")).isEqualTo(first);

                cluster.killRealComponents();
                awaitSync(cluster, "first", 2);
                awaitSync(cluster, "second", 1);
                assertThat(ownedObjects(cluster, "first")).isEqualTo(first);
                assertThat(ownedObjects(cluster, "second")).isEqualTo(second);

                assertThat(Set.copyOf(Files.readAllLines(seen))).hasSize(2 * PODS_PER_NAMESPACE);
            } finally {
                watch.destroyForcibly();
            }
        }
    }

    /// Compares again for a while, because the last writes and events may still be under way.
    private static List<String> lastingViolations(UpWithNodes builtIn, UpWithNodes real)
            throws Exception {
        var explained = ExplainedDifferences.read();
        long deadline = System.nanoTime() + SETTLE_BOUND.toNanos();
        List<String> violations;
        do {
            violations = explained.violations(ClusterFacts.of(builtIn), ClusterFacts.of(real));
        } while (!violations.isEmpty() && System.nanoTime() - deadline < 0);
        return violations;
    }

    private static void tellBoth(UpWithNodes one, UpWithNodes other, String transcript)
            throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> concurrent =
                    threads.submit(() -> {
                        one.tell(transcript, IN_REAL_TIME);
                        return null;
                    });
            other.tell(transcript, IN_REAL_TIME);
            concurrent.get();
        }
    }

    /// @return the objects that the controllers have created
    private static String deploy(UpWithNodes cluster, String namespace) throws Exception {
        cluster.kubectl("create namespace " + namespace);
        cluster.kubectl("create -n " + namespace + " -f " + UpWithNodes.resource("handover.yaml"));
        assertEventually(() ->
                assertThat(cluster.kubectl("get pods --no-headers -n " + namespace).lines())
                        .hasSize(PODS_PER_NAMESPACE)
                        .allMatch(line -> line.matches("\\S+ +1/1 +Running .*")));
        return ownedObjects(cluster, namespace);
    }

    /// Changes each workload in a way that needs no new pod, and waits until its controller has
    /// seen that. A Job has no observed generation.
    private static void awaitSync(UpWithNodes cluster, String namespace, int round)
            throws Exception {
        for (String workload : List.of("deploy/web", "sts/db", "ds/agent", "rc/legacy")) {
            String object = workload + " -n " + namespace;
            String generation =
                    cluster.kubectl(
                            "patch %s -p {\"spec\":{\"minReadySeconds\":%d}}"
                                            .formatted(object, round)
                                    + " -o jsonpath={.metadata.generation}");
            String observed = "get " + object + " -o jsonpath={.status.observedGeneration}";
            assertEventually(() -> assertThat(cluster.kubectl(observed)).isEqualTo(generation));
        }
    }

    private static String ownedObjects(UpWithNodes cluster, String namespace) throws Exception {
        return cluster.kubectl(
                "get pods,replicasets,controllerrevisions,persistentvolumeclaims,endpointslices -n "
                        + namespace
                        + " -o custom-columns=:.metadata.name,:.metadata.uid,"
                        + ":.metadata.deletionTimestamp,:..restartCount,:.spec.volumeName");
    }
}
