package io.leme.bench.rig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.cluster.Startup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// A control plane and two workers, each with containerd, a kubelet and kube-proxy.
final class Rig implements AutoCloseable {
    /// BusyBox and curl. By default it answers on port 8080 with the name of its pod.
    static final String WEB_IMAGE = "rig.invalid/web:1";

    /// As in `containerd.toml`.
    static final String PAUSE_IMAGE = "rig.invalid/pause:1";

    private static final String SUBNET = "192.168.77.";
    private static final String API_HOST = "api.rig.invalid";
    private static final int WORKERS = 2;
    private static final int REPLICAS = 3;

    final Machine control;
    final RigControlPlane controlPlane;
    final List<Machine> workers = new ArrayList<>();
    final List<Machine> replicas = new ArrayList<>();
    private final Map<Machine, ServerProcess> kubelets = new HashMap<>();
    private final Closer closer;

    private Rig(RigSettings settings, Closer closer) throws IOException, InterruptedException {
        this.closer = closer;
        System.err.println("starting the machines");
        Path directory = closer.add(RigDirectory.create(settings.directory())).path();
        control = closer.add(Machine.boot("control-plane", SUBNET + 10, directory));
        control.createNetwork();
        for (int i = 1; i <= WORKERS; i++) {
            workers.add(closer.add(Machine.boot("worker-" + i, SUBNET + (10 + i), directory)));
            workers.getLast().connectTo(control);
        }
        if (settings.controlPlane() == RigControlPlane.Kind.REPLICATED) {
            for (int i = 1; i <= REPLICAS; i++) {
                replicas.add(closer.add(Machine.boot("leme-" + i, SUBNET + (20 + i), directory)));
                replicas.getLast().connectTo(control);
            }
        }
        controlPlane = new RigControlPlane(control, replicas, settings);
        if (settings.controlPlane() == RigControlPlane.Kind.KUBEADM) {
            startStaticPods(settings);
        } else {
            System.err.println("starting the control plane");
            String join = controlPlane.start();
            System.err.println("assembling the images");
            buildImages(imageOf("daemonset/kube-proxy"), imageOf("deployment/coredns"), settings);
            joinWorkers(join);
        }
        System.err.println("waiting for the pod network, kube-proxy and DNS");
        if (settings.network().isPresent()) {
            Files.copy(settings.network().get(), directory.resolve("network.yaml"));
            kubectl("apply -f /rig/network.yaml");
        } else {
            routePods(
                    settings.controlPlane() == RigControlPlane.Kind.KUBEADM ? machines() : workers);
        }
        await("wait --for condition=Ready nodes --all");
        await("-n kube-system rollout status daemonset/kube-proxy");
        await("-n kube-system rollout status deployment/coredns");
    }

    /// Returns when the workers and the add-ons are ready.
    static Rig start(RigSettings settings) throws IOException, InterruptedException {
        settings.check();
        return Startup.run(closer -> new Rig(settings, closer));
    }

    private void startStaticPods(RigSettings settings) throws IOException, InterruptedException {
        // In the place of a load balancer, clients try the addresses of this name in turn.
        controlPlane.configureKubeadm("controlPlaneEndpoint: " + API_HOST);
        for (Machine machine : machines()) {
            for (Machine server : machines()) {
                machine.run("sh -c", "echo $0 $1 >>/etc/hosts", server.address(), API_HOST);
            }
        }
        System.err.println("assembling the images");
        for (String name : settings.controlPlane().programs()) {
            new ImageBuilder(images()).program(name).build(kubeadmImage(name));
        }
        buildImages(kubeadmImage("kube-proxy"), kubeadmImage("coredns"), settings);
        System.err.println("running kubeadm init");
        new RigNode(control).start("kubeadm init --config /rig/kubeadm.yaml --skip-phases addon");
        control.run("cp /etc/kubernetes/admin.conf /rig/kubeconfig");
        String upload =
                control.run(
                        "kubeadm init phase upload-certs --upload-certs",
                        "--config=/rig/kubeadm.yaml");
        joinWorkers(
                controlPlane.finishKubeadm()
                        + " --control-plane --certificate-key "
                        + upload.lines().toList().getLast());
        kubectl("taint nodes --all node-role.kubernetes.io/control-plane-");
    }

    private String kubeadmImage(String name) throws IOException, InterruptedException {
        return control.run(
                "sh -c", "kubeadm config images list --config /rig/kubeadm.yaml | grep /$0:", name);
    }

    private void joinWorkers(String command) throws IOException, InterruptedException {
        keepConntrackLimits();
        for (Machine worker : workers) {
            System.err.println("joining " + worker.name());
            kubelets.put(worker, new RigNode(worker).start(command));
        }
    }

    void restartKubelet(Machine worker) throws IOException {
        Process old = Objects.requireNonNull(kubelets.get(worker)).process();
        old.children().forEach(ProcessHandle::destroy);
        old.onExit().join();
        kubelets.put(worker, new RigNode(worker).startKubelet());
    }

    /// kube-proxy would raise limits that belong to the host.
    private void keepConntrackLimits() throws IOException, InterruptedException {
        var yaml = new YAMLMapper();
        JsonNode config =
                yaml.readTree(
                        kubectl(
                                "-n kube-system get configmap kube-proxy -o"
                                        + " jsonpath={.data.config\\.conf}"));
        config.withObject("/conntrack").put("maxPerCore", 0);
        ObjectNode patch = yaml.createObjectNode();
        patch.putObject("data").put("config.conf", yaml.writeValueAsString(config));
        kubectl("-n kube-system patch configmap kube-proxy -p", patch.toString());
    }

    private Path images() throws IOException {
        return Files.createDirectories(directory().resolve("images"));
    }

    private void buildImages(String proxy, String dns, RigSettings settings) throws IOException {
        Path images = images();
        List<Path> further = settings.images();
        new ImageBuilder(images).build(PAUSE_IMAGE, "sh", "-c", "trap exit TERM; sleep inf & wait");
        new ImageBuilder(images)
                .program("curl")
                .build(
                        WEB_IMAGE,
                        "sh",
                        "-c",
                        "trap exit TERM; hostname >/tmp/index.html; httpd -fvv -p 8080 -h /tmp &"
                                + " wait");
        new ImageBuilder(images).program("kube-proxy").iptables().build(proxy);
        new ImageBuilder(images).program("coredns").build(dns, "coredns");
        for (int i = 0; i < further.size(); i++) {
            // These come last, so that they can replace the others.
            Files.copy(further.get(i), images.resolve("more" + i + ".tar"));
        }
    }

    private String imageOf(String addOn) throws IOException, InterruptedException {
        return kubectl(
                "-n kube-system get -o jsonpath={.spec.template.spec.containers[0].image}", addOn);
    }

    /// The control plane gets routes too, for webhooks and aggregated API servers.
    private void routePods(List<Machine> nodes) throws IOException, InterruptedException {
        for (Machine worker : nodes) {
            await("wait --for create node/" + worker.name());
            await("wait --for jsonpath={.spec.podCIDR} node/" + worker.name());
            String range = kubectl("get -o jsonpath={.spec.podCIDR} node", worker.name());
            worker.write(
                    "/etc/cni/net.d/bridge.conflist",
                    RigDirectory.resource("bridge.conflist").formatted(range));
            for (Machine other : machines()) {
                if (!other.equals(worker)) {
                    other.run("ip route add", range, "via", worker.address());
                }
            }
        }
    }

    List<Machine> machines() {
        return Stream.of(List.of(control), workers, replicas).flatMap(List::stream).toList();
    }

    String kubectl(String command, String... arguments) throws IOException, InterruptedException {
        return control.run("kubectl " + command, arguments);
    }

    /// Runs a kubectl command that waits. Its failure shows the pods, the warnings, and the logs of
    /// pods that are not ready.
    void await(String command) throws IOException, InterruptedException {
        try {
            kubectl(command, "--timeout=5m");
        } catch (IOException failure) {
            String state =
                    control.run(
                            "sh -c",
                            """
                            exec 2>&1
                            kubectl get pods -A -o wide
                            kubectl events -A --types Warning
                            kubectl get pods -A | grep ' 0/' | head -3 | while read -r ns pod _; do
                              kubectl logs --prefix --tail 30 -n "$ns" "$pod" || :
                            done
                            """);
            throw new IOException(failure.getMessage() + "\n" + state, failure);
        }
    }

    /// Has `enter.sh`, and a folder with the logs of each machine.
    Path directory() {
        return control.rig();
    }

    @Override
    public void close() {
        closer.close();
    }
}
