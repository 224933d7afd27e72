package io.leme.bench.rig;

import static io.leme.bench.rig.StoryApplication.CURL;
import static io.leme.bench.rig.StoryApplication.NODE_PORT;
import static io.leme.bench.rig.StoryApplication.awaitKubelets;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.bench.ShortLivedJvm;
import io.leme.testbed.cluster.ProcFiles;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.load.Polling;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The life of an application on real workers. Each step goes on from the one before.
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealClusterStoryTest {
    private static final RigControlPlane.Kind KIND =
            RigControlPlane.Kind.valueOf(
                    System.getProperty("leme.rig.controlPlane", "leme").toUpperCase(Locale.ROOT));

    private static final String CLUSTER_IP = "10.96.0.80";

    @AutoClose private static Rig rig;
    private static Machine first;
    private static Machine second;
    private static List<String> hostSettings;

    private record WebPod(String name, String node, String address) {}

    @BeforeAll
    static void deploy(@TempDir Path directory) throws Exception {
        RigPrerequisites.require(KIND);
        hostSettings = hostSettings();
        rig =
                Rig.start(
                        new RigSettings(
                                KIND,
                                paths("leme.rig.network").findFirst(),
                                paths("leme.rig.images").toList(),
                                ShortLivedJvm.options(),
                                directory));
        first = rig.workers.getFirst();
        second = rig.workers.getLast();
        StoryApplication.deploy(rig);
    }

    @Test
    @Order(1)
    void aPodReachesThePodsOfBothWorkers() throws Exception {
        List<WebPod> pods = webPods();

        assertThat(pods).extracting(WebPod::node).containsExactlyInAnyOrder("worker-1", "worker-2");
        for (WebPod pod : pods) {
            assertThat(inClient(CURL + pod.address + ":8080")).isEqualTo(pod.name);
        }
    }

    @Test
    @Order(2)
    void aServiceLeadsToBothPodsFromEveryNode() throws Exception {
        for (Machine worker : rig.workers) {
            awaitAllPods(worker, CLUSTER_IP);
            for (Machine from : rig.machines()) {
                awaitAllPods(from, worker.address() + NODE_PORT);
            }
        }
        awaitKubelets(() -> assertThat(inClient(CURL + "http://web")).startsWith("web-"));
    }

    @Test
    @Order(3)
    void aPodCallsTheApiWithItsTokenAndNoMoreRights() throws Exception {
        String call =
                "cd /var/run/secrets/kubernetes.io/serviceaccount; curl -sS --cacert ca.crt --oauth2-bearer $(cat token) https://kubernetes.default.svc";

        assertThat(inClient(call + "/api")).contains("APIVersions");
        assertThat(inClient(call + "/api/v1/secrets"))
                .contains("Forbidden", "system:serviceaccount:default:default");
    }

    @Test
    @Order(4)
    void aKubeletHasRightsOnlyForItsOwnNode() throws Exception {
        String kubelet = "kubectl --kubeconfig /etc/kubernetes/kubelet.conf ";

        assertThat(inClient("echo $word")).isEqualTo("rudder");
        assertThat(first.run(kubelet + "get secret of-client")).contains("of-client");
        assertThatThrownBy(() -> second.run(kubelet + "get secret of-client"))
                .hasMessageContaining("Forbidden");
        assertThatThrownBy(() -> second.run(kubelet + "label node worker-1 a=b"))
                .hasMessageContaining("Forbidden");
    }

    @Test
    @Order(5)
    void aConfigMapChangesInItsVolume() throws Exception {
        assertThat(inClient("cat /settings/colour")).isEqualTo("red");

        rig.kubectl("patch configmap settings -p {\"data\":{\"colour\":\"green\"}}");

        awaitKubelets(() -> {
            // Otherwise the kubelet looks at the pod only once a minute.
            rig.kubectl("annotate --overwrite pod client sync=" + System.nanoTime());
            assertThat(inClient("cat /settings/colour")).isEqualTo("green");
        });
    }

    @Test
    @Order(6)
    void portForwardLogsAndExecReachTheContainer() throws Exception {
        String pod = webPods().getFirst().name;
        ServerProcess forward =
                rig.control.start(
                        "forward", Machine.words("kubectl port-forward", pod, "8000:8080"));
        forward.awaitReady(
                "kubectl", Polling.NORMAL, () -> forward.logTail().contains("Forwarding from"));

        assertThat(rig.control.run(CURL + "127.0.0.1:8000/index.html")).isEqualTo(pod);
        awaitKubelets(() -> assertThat(rig.kubectl("logs", pod)).contains("url:/index.html"));
        assertThat(
                        rig.control.run(
                                "sh -c",
                                "echo leme | kubectl exec -i "
                                        + pod
                                        + " -- sh -c 'tr a-z A-Z; exit 7'; echo $?"))
                .isEqualTo("LEME\n7");
    }

    @Test
    @Order(7)
    void aRollingUpdateFailsNoRequest() throws Exception {
        List<String> old = names();

        List<String> answers =
                StoryApplication.answersDuring(
                        rig,
                        () -> {
                            rig.kubectl("set env deployment/web VERSION=2");
                            rig.await("rollout status deployment/web");
                            rig.await("wait --for delete pod " + String.join(" ", old));
                        });

        assertThat(names()).doesNotContainAnyElementsOf(old);
        assertThat(answers).containsAnyElementsOf(old).containsAnyElementsOf(names());
    }

    @Test
    @Order(8)
    void noContainerRestartsWhenLemeIsKilled() throws Exception {
        assumeTrue(KIND != RigControlPlane.Kind.KUBERNETES, "this control plane has no Leme");
        String containers = "get pods -A -o jsonpath={..containerStatuses[*].containerID}";
        String before = rig.kubectl(containers);

        StoryApplication.answersDuring(
                rig,
                () -> {
                    rig.controlPlane.kill();
                    assertThatThrownBy(this::webPods).hasMessageContaining("refused");
                    rig.controlPlane.start();
                });

        // A kubelet that has started a new pod has also compared its old ones with the API.
        rig.kubectl("scale deployment/web --replicas 4");
        rig.await("rollout status deployment/web");
        assertThat(rig.kubectl(containers).split(" ")).contains(before.split(" "));
        awaitAllPods(first, CLUSTER_IP);
        awaitAllPods(second, CLUSTER_IP);
    }

    @Test
    @Order(9)
    void aDrainMovesThePodsWithoutAFailedRequest() throws Exception {
        StoryApplication.answersDuring(
                rig, () -> rig.await("drain worker-1 --ignore-daemonsets --force"));

        rig.await("rollout status deployment/web");
        assertThat(webPods()).extracting(WebPod::node).containsOnly("worker-2");
        rig.kubectl("uncordon worker-1");
    }

    @Test
    @Order(10)
    void thePodsOfADeadWorkerMove() throws Exception {
        second.close();

        rig.await("wait --for condition=Ready=Unknown node/worker-2");
        awaitKubelets(
                () -> assertThat(webPods()).extracting(WebPod::node).containsOnly("worker-1"));
        awaitAllPods(rig.control, first.address() + NODE_PORT);
    }

    @Test
    @Order(11)
    void theHostIsAsItWas() {
        rig.close();

        assertThat(hostSettings()).isEqualTo(hostSettings);
        assertThat(RigIsolationTest.leftovers(rig.directory())).isEmpty();
    }

    /// Those that a kubelet, kube-proxy or the network would change.
    private static List<String> hostSettings() {
        return Stream.of(
                        "sys/kernel/panic",
                        "sys/kernel/panic_on_oops",
                        "sys/vm/overcommit_memory",
                        "sys/net/ipv4/ip_forward",
                        "sys/net/ipv4/conf/all/route_localnet")
                .map(ProcFiles::read)
                .toList();
    }

    private void awaitAllPods(Machine from, String service) {
        awaitKubelets(() -> assertAllPods(from, service));
    }

    private void assertAllPods(Machine from, String service) throws Exception {
        assertThat(from.run("curl -fsS --fail-early --max-time 5", service + "/?[1-20]").lines())
                .hasSameElementsAs(names());
    }

    private List<String> names() throws Exception {
        return webPods().stream().map(WebPod::name).toList();
    }

    /// Without those that are being deleted.
    private List<WebPod> webPods() throws Exception {
        return new ObjectMapper()
                .readTree(rig.kubectl("get pods -l app=web -o json"))
                .path("items")
                .valueStream()
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                .map(pod ->
                        new WebPod(
                                pod.at("/metadata/name").asText(),
                                pod.at("/spec/nodeName").asText(),
                                pod.at("/status/podIP").asText()))
                .toList();
    }

    private static String inClient(String script) throws Exception {
        return rig.kubectl("exec client -- sh -c", script);
    }

    private static Stream<Path> paths(String property) {
        return Stream.ofNullable(System.getProperty(property))
                .flatMap(list -> Stream.of(list.split(",")))
                .map(Path::of);
    }
}
