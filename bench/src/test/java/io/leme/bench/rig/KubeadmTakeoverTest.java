package io.leme.bench.rig;

import static io.leme.bench.rig.StoryApplication.awaitKubelets;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.leme.fixtures.Programs;
import io.leme.fixtures.SourceTree;
import io.leme.testbed.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The steps of `docs/gateway/takeover.md` on three machines, under requests to an application and
/// writes to the API. It needs Kubernetes 1.35 or later, and the archive of `leme image`.
@Tag("cluster")
class KubeadmTakeoverTest {
    private static final Path STORE =
            SourceTree.path("config/release/share/kubeadm/leme-store.yaml");
    private static final String MANIFESTS = "/etc/kubernetes/manifests/";
    private static final String API_SERVER = MANIFESTS + "kube-apiserver.yaml";
    private static final String CLIENT_CONTAINER = "get pod client -o jsonpath={..containerID}";

    /// Prints the name of each ConfigMap whose creation was acknowledged.
    private static final String WRITER =
            """
            for i in $(seq 3000); do
              curl -fs -o /dev/null --max-time 10 --cacert /etc/kubernetes/pki/ca.crt \\
                --oauth2-bearer $0 --json '{"metadata":{"name":"write-'$i'"}}' \\
                https://api.rig.invalid:6443/api/v1/namespaces/default/configmaps &&
                echo configmap/write-$i
              sleep 1
            done
            """;

    @AutoClose private Rig rig;
    private ServerProcess writer;
    private String image;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void bothServersAreReplacedAndComeBack(@TempDir Path directory) throws Exception {
        String archive = System.getProperty("leme.image", "");
        assumeTrue(!archive.isEmpty(), "-Dleme.image names no archive of 'leme image'");
        start(Path.of(archive), directory);
        String container = rig.kubectl(CLIENT_CONTAINER);

        step("gateways", this::replaceApiServers);
        step("store", this::moveStore);
        step("kube-apiserver", this::restoreApiServers);
        step("etcd", this::restoreEtcd);

        assertThat(rig.kubectl(CLIENT_CONTAINER)).isEqualTo(container);
    }

    private void start(Path archive, Path directory) throws Exception {
        RigControlPlane.Kind kind = RigControlPlane.Kind.KUBEADM;
        RigPrerequisites.require(kind);
        Programs.require("etcdctl", "etcdutl");
        rig =
                Rig.start(
                        new RigSettings(
                                kind, Optional.empty(), List.of(archive), List.of(), directory));
        image = rig.control.run("ctr -n k8s.io images list -q name~=leme:");
        StoryApplication.deploy(rig);
        for (Machine worker : rig.workers) {
            awaitKubelets(() ->
                    rig.control.run(
                            StoryApplication.CURL, worker.address() + StoryApplication.NODE_PORT));
        }
        rig.kubectl(
                "create rolebinding writer --clusterrole edit --serviceaccount default:default");
        writer =
                rig.control.start(
                        "writer",
                        Machine.words("sh -c", WRITER, rig.kubectl("create token default")));
    }

    /// After the change, the controllers and kubelets work, and no acknowledged write is missing.
    private void step(String name, ThrowingCallable change) throws Exception {
        List<String> answers =
                StoryApplication.answersDuring(
                        rig,
                        () -> {
                            change.call();
                            long before = Files.size(writer.log());
                            rig.kubectl("set env deployment/web STEP=" + name);
                            rig.await("rollout status deployment/web");
                            awaitKubelets(() ->
                                    assertThat(Files.size(writer.log())).isGreaterThan(before));
                        });
        List<String> written = Files.readAllLines(writer.log());
        assertThat(rig.kubectl("get configmaps -o name").lines()).containsAll(written);
        assertThat(rig.kubectl("exec client -- sh -c", "echo $word")).isEqualTo("rudder");
        System.out.printf(
                "%s: %d requests answered; %d writes acknowledged up to %s%n",
                name, answers.size(), written.size(), written.getLast());
    }

    private void replaceApiServers() throws Exception {
        assertThat(rig.kubectl("api-versions")).doesNotContain("alpha", "beta");
        String release = rig.control.run("kubeadm version -o short").substring(1, 5);
        for (Machine machine : rig.machines()) {
            machine.run("cp", API_SERVER, "/etc/kubernetes");
            replace(
                    machine,
                    machine.run("cat", API_SERVER)
                            .replaceFirst(
                                    "image: .*",
                                    "image: " + image + "\n    securityContext: {runAsUser: 0}")
                            .replace(
                                    "- kube-apiserver\n",
                                    "- kube-apiserver\n    - --emulated-version="
                                            + release
                                            + "\n"));
            assertThat(get(machine, "/metrics")).contains("leme_memory_used_bytes");
        }
    }

    private void moveStore() throws Exception {
        String manifest = Files.readString(STORE).replace("IMAGE", image);
        for (int i = 0; i < 3; i++) {
            manifest = manifest.replace("IP_" + (i + 1), rig.machines().get(i).address());
        }
        for (Machine machine : rig.machines()) {
            machine.write(
                    MANIFESTS + "leme-store.yaml", manifest.replace("THIS_IP", machine.address()));
        }
        for (Machine machine : rig.machines()) {
            rig.await("-n kube-system wait --for create pod/leme-store-" + machine.name());
            rig.await("-n kube-system wait --for condition=Ready pod/leme-store-" + machine.name());
        }
        for (Machine machine : rig.machines()) {
            replace(machine, machine.run("cat", API_SERVER).replace(":2379", ":2479"));
        }
        System.out.println(
                rig.kubectl(
                        "-n kube-system exec leme-store-control-plane -- leme promote --yes"
                                + " --endpoints https://127.0.0.1:2479 --cacert /pki/ca.crt"
                                + " --cert /pki/healthcheck-client.crt"
                                + " --key /pki/healthcheck-client.key"));
        stopEverywhere("etcd", 2379);
    }

    private void restoreApiServers() throws Exception {
        for (Machine machine : rig.machines()) {
            replace(machine, machine.run("sed s/:2379/:2479/ /etc/kubernetes/kube-apiserver.yaml"));
            assertThat(get(machine, "/metrics")).doesNotContain("leme_memory_used_bytes");
        }
    }

    private void restoreEtcd() throws Exception {
        stopEverywhere("kube-apiserver", 6443);
        rig.control.run(
                "sh -c",
                "cd /etc/kubernetes/pki/etcd; etcdctl --endpoints https://127.0.0.1:2479"
                        + " --cacert ca.crt --cert healthcheck-client.crt"
                        + " --key healthcheck-client.key snapshot save /rig/leme.db");
        stopEverywhere("leme-store", 2479);
        String cluster =
                rig.machines().stream()
                        .map(each -> each.name() + "=https://" + each.address() + ":2380")
                        .collect(Collectors.joining(","));
        for (Machine machine : rig.machines()) {
            machine.run("mv /var/lib/etcd /var/lib/etcd.old");
            machine.run(
                    "etcdutl snapshot restore /rig/leme.db --data-dir /var/lib/etcd",
                    "--name=" + machine.name(),
                    "--initial-cluster=" + cluster,
                    "--initial-advertise-peer-urls=https://" + machine.address() + ":2380");
            machine.run("cp /etc/kubernetes/etcd.yaml", MANIFESTS);
        }
        for (Machine machine : rig.machines()) {
            machine.write(
                    API_SERVER,
                    machine.run("sed s/:2479/:2379/ /etc/kubernetes/kube-apiserver.yaml"));
        }
        rig.machines().forEach(this::awaitApiServer);
    }

    /// Returns when the API server of the new manifest is ready.
    private void replace(Machine machine, String manifest) throws Exception {
        String old = listener(machine, 6443);
        machine.write(API_SERVER, manifest);
        awaitKubelets(() -> assertThat(listener(machine, 6443)).isNotIn("", old));
        awaitApiServer(machine);
    }

    private void awaitApiServer(Machine machine) {
        awaitKubelets(() -> assertThat(get(machine, "/readyz")).isEqualTo("ok"));
        awaitKubelets(() ->
                assertThat(rig.kubectl("get endpointslice kubernetes"))
                        .contains(machine.address()));
    }

    private String get(Machine server, String path) throws Exception {
        return rig.kubectl("get --server https://" + server.address() + ":6443 --raw", path);
    }

    /// Waits for the connections too, because a server that is shutting down still answers on them.
    private void stopEverywhere(String pod, int port) throws Exception {
        for (Machine machine : rig.machines()) {
            machine.run("mv", MANIFESTS + pod + ".yaml", "/etc/kubernetes");
        }
        for (Machine machine : rig.machines()) {
            awaitKubelets(() ->
                    assertThat(machine.run("ss -Hatnp sport " + port)).doesNotContain("pid="));
        }
    }

    /// The process that listens on a port; empty if there is none.
    private static String listener(Machine machine, int port) throws Exception {
        return machine.run("ss -Hltnp sport " + port).replaceFirst(".*users:", "");
    }
}
