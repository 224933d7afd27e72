package io.leme.launcher.process.cluster;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.launcher.LemeMain;
import io.leme.launcher.process.JavaCommand;
import io.leme.launcher.process.KeyFolders;
import io.leme.launcher.process.LoggedProcess;
import io.leme.launcher.process.SharedKeys;
import io.leme.machinery.meta.BundledText;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills `leme up --nodes` while its controllers work, and then reads in the history of the store
/// which pods and jobs there have ever been. `-Dleme.cluster.kills=N` and `-Dleme.cluster.seed=N`
/// make longer runs.
@Tag("process")
class ClusterCrashTest {
    private static final int KILLS = Integer.getInteger("leme.cluster.kills", 2);
    private static final long SEED = Long.getLong("leme.cluster.seed", 1);
    private static final int NODES = 3;

    /// Four hours in a second.
    private static final int TIME_SCALE = 14_400;

    /// The pods that the workloads of one namespace need, by the beginning of their names.
    private static final Map<String, Long> NEEDED =
            Map.of("web", 12L, "db", 3L, "agent", (long) NODES, "queue", 8L, "indexed", 6L);

    /// Fewer than the writes of these pods: at least creation, binding and status for each.
    private static final int POD_WRITES = 90;

    /// More than the writes of five jobs.
    private static final int JOB_WRITES = 40;

    private static final String HOURLY =
            """
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: hourly, namespace: default}
            spec:
              schedule: '@hourly'
              jobTemplate:
                spec:
                  template:
                    spec: {restartPolicy: Never, containers: [{name: work, image: work}]}
            """;

    @TempDir Path folder;

    private final int storePort = ServerPorts.next();

    private LoggedProcess server;
    private KubernetesClient client;
    private LemeClient store;

    @AfterEach
    void kill() {
        server.kill();
        if (client != null) {
            client.close();
            store.close();
        }
    }

    /// Workloads and a cron job share the kills, because the starts take most of the time.
    @Test
    void noPodIsDoubledAndNoJobRunsTwice() throws Exception {
        var random = new Random(SEED);
        SharedKeys.in(folder.resolve("data/pki"));
        start();
        client.resource(HOURLY).create();
        for (int life = 0; life < KILLS; life++) {
            awaitJobWrites(1 + random.nextInt(JOB_WRITES));
            var writes = new Writes("pods", "life-" + life);
            client.resourceList(workloads("life-" + life)).create();
            int moment = 1 + random.nextInt(POD_WRITES);
            eventually(() -> writes.count.get() >= moment);
            kill();
            start();
        }

        requireEachScheduledTimeOnce();
        requireEachPodOnce();
    }

    private void requireEachPodOnce() {
        for (int life = 0; life < KILLS; life++) {
            String namespace = "life-" + life;
            assertEventually(() -> requireFinished(namespace));
            assertThat(
                            everCreated("pods", namespace).stream()
                                    .collect(groupingBy(name -> name.split("-")[0], counting())))
                    .as("pods created in %s", namespace)
                    .isEqualTo(NEEDED);
            assertThat(client.pods().inNamespace(namespace).list().getItems())
                    .flatMap(pod -> pod.getStatus().getContainerStatuses())
                    .allMatch(container -> container.getRestartCount() == 0);
        }
        assertThat(client.persistentVolumes().list().getItems()).hasSize(3 * KILLS);
        assertThat(
                        client.pods()
                                .inAnyNamespace()
                                .withField("status.phase", "Running")
                                .list()
                                .getItems())
                .map(pod -> pod.getStatus().getPodIP())
                .doesNotHaveDuplicates();
    }

    /// Old jobs are deleted, so only the status of the cron job and a clock that does not go back
    /// keep it from creating them again.
    private void requireEachScheduledTimeOnce() {
        awaitJobWrites(JOB_WRITES);

        List<String> pods = everCreated("pods", "default");
        assertThat(everCreated("jobs", "default"))
                .hasSizeGreaterThan(3)
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(pods)
                .isNotEmpty()
                .map(pod -> pod.substring(0, pod.lastIndexOf('-')))
                .doesNotHaveDuplicates();
    }

    private void awaitJobWrites(int more) {
        var writes = new Writes("jobs", "default");
        eventually(writes::isSynced);
        int wanted = writes.count.get() + more;
        eventually(() -> writes.count.get() >= wanted);
    }

    private void requireFinished(String namespace) {
        var apps = client.apps();
        var jobs = client.batch().v1().jobs().inNamespace(namespace);
        assertThat(
                        apps.deployments()
                                .inNamespace(namespace)
                                .withName("web")
                                .get()
                                .getStatus()
                                .getAvailableReplicas())
                .isEqualTo(12);
        assertThat(
                        apps.statefulSets()
                                .inNamespace(namespace)
                                .withName("db")
                                .get()
                                .getStatus()
                                .getReadyReplicas())
                .isEqualTo(3);
        assertThat(
                        apps.daemonSets()
                                .inNamespace(namespace)
                                .withName("agent")
                                .get()
                                .getStatus()
                                .getNumberReady())
                .isEqualTo(NODES);
        for (String job : List.of("queue", "indexed")) {
            var status = jobs.withName(job).get().getStatus();
            assertThat(status.getCompletionTime()).isNotNull();
            assertThat(status.getSucceeded()).isEqualTo(NEEDED.get(job).intValue());
            assertThat(status.getFailed()).isNull();
        }
    }

    private List<HasMetadata> workloads(String namespace) {
        String text = BundledText.read(ClusterCrashTest.class, "crash-workloads.yaml");
        return client.resourceList(text.replace("NAMESPACE", namespace)).items();
    }

    private void start() throws IOException {
        Path data = folder.resolve("data");
        var builder =
                new ProcessBuilder(
                        JavaCommand.of(
                                LemeMain.class,
                                "up",
                                "--nodes=" + NODES,
                                "--time-scale=" + TIME_SCALE,
                                "--data-dir=" + data,
                                "--gateway-port=0",
                                "--peer-port=0",
                                "--client-port=" + storePort));
        server = new LoggedProcess(builder, folder);
        server.awaitLog("Stop with Ctrl-C.");
        client =
                new KubernetesClientBuilder()
                        .withConfig(Config.fromKubeconfig(data.resolve("kubeconfig").toFile()))
                        .build();
        store =
                LemeClient.builder()
                        .endpoints("https://localhost:" + storePort)
                        .tls(KeyFolders.tls(data.resolve("pki"), "admin"))
                        .build();
    }

    /// The names of all objects that have been created so far, in that order.
    private List<String> everCreated(String resource, String namespace) {
        var writes = new Writes(resource, namespace);
        eventually(writes::isSynced);
        return List.copyOf(writes.created);
    }

    /// All writes of a resource in a namespace, from the first revision on.
    private final class Writes implements WatchListener {
        private final String prefix;
        private final AtomicInteger count = new AtomicInteger();
        private final List<String> created = new CopyOnWriteArrayList<>();
        private final Watcher watcher;
        private volatile boolean synced;

        Writes(String resource, String namespace) {
            prefix = "/registry/" + resource + "/" + namespace + "/";
            var keys = KeyRange.prefix(ByteSequence.utf8(prefix));
            watcher = store.watches().watch(WatchRequest.of(keys).withStartRevision(1), this);
        }

        /// Whether all writes have arrived that were made before this object.
        boolean isSynced() {
            watcher.requestProgress();
            return synced;
        }

        @Override
        public void onEvents(WatchBatch batch) {
            for (WatchEvent event : batch.events()) {
                count.incrementAndGet();
                if (event.isCreate()) {
                    created.add(event.kv().key().toUtf8().substring(prefix.length()));
                }
            }
        }

        @Override
        public void onProgress(long revision) {
            synced = true;
        }

        @Override
        public void onCompacted(long compactRevision) {
            // The test fails, because the writes that it waits for don't come.
        }

        @Override
        public void onError(StoreException error) {
            // The server was killed, or else the test fails as above.
        }
    }
}
