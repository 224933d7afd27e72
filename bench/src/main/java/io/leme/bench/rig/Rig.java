package io.leme.bench.rig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.bench.cluster.ServerProcess;
import io.leme.bench.cluster.Startup;
import io.leme.bench.load.Polling;
import io.leme.common.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A control plane and two workers, each with containerd, a kubelet and kube-proxy.
public final class Rig implements AutoCloseable {
    /// BusyBox and curl. By default it answers on port 8080 with the name of its pod.
    public static final String WEB_IMAGE = "rig.invalid/web:1";

    /// As in `containerd.toml`.
    static final String PAUSE_IMAGE = "rig.invalid/pause:1";

    private static final String SUBNET = "192.168.77.";
    private static final int WORKERS = 2;

    final Machine control;
    final RigControlPlane controlPlane;
    final List<Machine> workers = new ArrayList<>();
    private final Closer closer;

    private Rig(RigSettings settings, Consumer<String> progress, Closer closer)
            throws IOException, InterruptedException {
        this.closer = closer;
        progress.accept("starting the machines");
        Path directory = closer.add(RigDirectory.create(settings.directory())).path();
        control = closer.add(Machine.boot("control-plane", SUBNET + 10, directory));
        control.createNetwork();
        for (int i = 1; i <= WORKERS; i++) {
            workers.add(closer.add(Machine.boot("worker-" + i, SUBNET + (10 + i), directory)));
            workers.getLast().connectTo(control);
        }
        progress.accept("starting the control plane");
        controlPlane = new RigControlPlane(control, settings);
        String join = controlPlane.start();
        keepConntrackLimits();
        progress.accept("assembling the images");
        buildImages(settings.images());
        for (Machine worker : workers) {
            progress.accept("joining " + worker.name());
            startRuntime(worker);
            join(worker, join);
        }
        progress.accept("waiting for the pod network, kube-proxy and DNS");
        if (settings.network().isPresent()) {
            Files.copy(settings.network().get(), directory.resolve("network.yaml"));
            kubectl("apply -f /rig/network.yaml");
        } else {
            routePods();
        }
        await("wait --for condition=Ready nodes --all");
        await("-n kube-system rollout status daemonset/kube-proxy");
        await("-n kube-system rollout status deployment/coredns");
    }

    /// Returns when the workers and the add-ons are ready.
    public static Rig start(RigSettings settings, Consumer<String> progress)
            throws IOException, InterruptedException {
        settings.check();
        return Startup.run(closer -> new Rig(settings, progress, closer));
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

    private void buildImages(List<Path> further) throws IOException, InterruptedException {
        Path images = Files.createDirectory(directory().resolve("images"));
        new ImageBuilder(images).build(PAUSE_IMAGE, "sh", "-c", "trap exit TERM; sleep inf & wait");
        new ImageBuilder(images)
                .program("curl")
                .build(
                        WEB_IMAGE,
                        "sh",
                        "-c",
                        "trap exit TERM; hostname >/tmp/index.html; httpd -fvv -p 8080 -h /tmp &"
                                + " wait");
        new ImageBuilder(images)
                .program("kube-proxy")
                .iptables()
                .build(imageOf("daemonset/kube-proxy"));
        new ImageBuilder(images).program("coredns").build(imageOf("deployment/coredns"), "coredns");
        for (int i = 0; i < further.size(); i++) {
            // These come last, so that they can replace the others.
            Files.copy(further.get(i), images.resolve("more" + i + ".tar"));
        }
    }

    private String imageOf(String addOn) throws IOException, InterruptedException {
        return kubectl(
                "-n kube-system get -o jsonpath={.spec.template.spec.containers[0].image}", addOn);
    }

    private static void startRuntime(Machine worker) throws IOException, InterruptedException {
        worker.run("busybox sysctl -w net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1");
        worker.run(
                "cp -as", RigHost.plugins().orElseThrow().toRealPath().toString(), "/opt/cni/bin");
        worker.write("/etc/containerd/config.toml", RigDirectory.resource("containerd.toml"));
        worker.start("containerd", List.of("containerd"))
                .awaitReady(
                        "containerd",
                        Polling.NORMAL,
                        () -> worker.has("/run/containerd/containerd.sock"));
        worker.run(
                "sh -ec",
                "for each in /rig/images/*.tar; do ctr -n k8s.io images import $each; done");
    }

    /// Starts the kubelet when kubeadm has configured it, in the place of systemd.
    private static void join(Machine worker, String command)
            throws IOException, InterruptedException {
        worker.write(
                "/etc/kubernetes/kubelet.conf.d/rig.conf", RigDirectory.resource("kubelet.conf"));
        worker.run("mkdir /etc/kubernetes/manifests");
        ServerProcess kubeadm =
                worker.start(
                        "kubeadm",
                        Machine.words(command, "--ignore-preflight-errors=SystemVerification"));
        kubeadm.awaitReady(
                "kubeadm",
                Polling.NORMAL,
                () -> Files.readString(kubeadm.log()).contains("Starting the kubelet"));
        ServerProcess kubelet =
                worker.start(
                        "kubelet",
                        Machine.words(
                                """
                                kubelet --config /var/lib/kubelet/config.yaml
                                --config-dir /etc/kubernetes/kubelet.conf.d
                                --bootstrap-kubeconfig /etc/kubernetes/bootstrap-kubelet.conf
                                --kubeconfig /etc/kubernetes/kubelet.conf
                                """));
        kubelet.awaitReady("the kubelet", Polling.NORMAL, () -> !kubeadm.isAlive());
        if (kubeadm.process().exitValue() != 0) {
            throw new IOException(
                    "kubeadm join failed:\n" + kubeadm.logTail() + "\n" + kubelet.logTail());
        }
    }

    /// The control plane gets routes too, for webhooks and aggregated API servers.
    private void routePods() throws IOException, InterruptedException {
        for (Machine worker : workers) {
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
        return Stream.concat(Stream.of(control), workers.stream()).toList();
    }

    String kubectl(String command, String... arguments) throws IOException, InterruptedException {
        return control.run("kubectl " + command, arguments);
    }

    /// Runs a kubectl command that waits. Its failure shows the pods and the warnings.
    void await(String command) throws IOException, InterruptedException {
        try {
            kubectl(command, "--timeout=5m");
        } catch (IOException failure) {
            throw new IOException(
                    String.join(
                            "\n",
                            failure.getMessage(),
                            kubectl("get pods -A -o wide"),
                            kubectl("events -A --types Warning")),
                    failure);
        }
    }

    /// Has `enter.sh`, and a folder with the logs of each machine.
    public Path directory() {
        return control.rig();
    }

    /// A line with the name and the address of each machine.
    public List<String> addresses() {
        return machines().stream()
                .map(each -> "%-14s %s".formatted(each.name(), each.address()))
                .toList();
    }

    /// Runs a command on the control plane's machine, with the streams of this process.
    ///
    /// @return its exit status
    public int run(List<String> command) throws IOException, InterruptedException {
        return new ProcessBuilder(control.entering(command)).inheritIO().start().waitFor();
    }

    @Override
    public void close() {
        closer.close();
    }
}
