package io.leme.bench.rig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.testbed.cluster.ProcessGroup;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The servers of a rig's control plane. They run as processes on a machine that is no node, or on
/// replicas for which that machine is the load balancer.
final class RigControlPlane implements ProcessGroup {
    private static final String POD_NETWORK = "10.244.0.0/16";
    private static final String WORKERS = "--workers --cluster-cidr " + POD_NETWORK;

    private final Machine machine;
    private final List<Machine> replicas;
    private final RigSettings settings;
    private final Map<String, ServerProcess> servers = new LinkedHashMap<>();

    /// Who serves the API, and who runs the controllers and the scheduler.
    enum Kind {
        LEME,
        /// Leme on three further machines, behind a load balancer.
        REPLICATED,
        /// Leme, with the controllers and the scheduler of Kubernetes.
        MIXED,
        KUBERNETES,
        /// Kubernetes and etcd as static pods on all machines, which are also the nodes.
        KUBEADM;

        /// The programs besides Leme, in the order of their start.
        List<String> programs() {
            return switch (this) {
                case LEME -> List.of();
                case REPLICATED -> List.of("haproxy");
                case MIXED -> List.of("kube-controller-manager", "kube-scheduler");
                case KUBERNETES, KUBEADM ->
                        List.of(
                                "etcd",
                                "kube-apiserver",
                                "kube-controller-manager",
                                "kube-scheduler");
            };
        }
    }

    RigControlPlane(Machine machine, List<Machine> replicas, RigSettings settings) {
        this.replicas = replicas;
        this.machine = machine;
        this.settings = settings;
    }

    /// @return the command with which workers join
    String start() throws IOException, InterruptedException {
        return switch (settings.controlPlane()) {
            case LEME -> startLeme();
            case REPLICATED -> startReplicas();
            case MIXED -> {
                String join = startLeme();
                startControllers();
                yield join;
            }
            case KUBERNETES -> startKubernetes();
            case KUBEADM -> throw new IllegalStateException("kubelets start static pods");
        };
    }

    private String startLeme() throws IOException, InterruptedException {
        String join = up("leme", machine, WORKERS + " --advertise-address " + machine.address());
        copyKubeconfig(machine);
        return join;
    }

    private String startReplicas() throws IOException, InterruptedException {
        Machine first = replicas.getFirst();
        String join =
                startReplica(first, WORKERS + " --control-plane-endpoint " + machine.address());
        for (Machine next : replicas.subList(1, replicas.size())) {
            String invite = "member invite --token-file /rig/" + next.name() + ".token";
            startReplica(next, leme(first, invite).replaceFirst("^.*leme up ", ""));
        }
        copyKubeconfig(first);
        machine.write(
                "/rig/haproxy.cfg",
                RigDirectory.resource("haproxy.cfg")
                        .formatted(replicas.stream().map(Machine::address).toArray()));
        launch("haproxy", Machine.words("haproxy -db -f /rig/haproxy.cfg"))
                .awaitReady(
                        "haproxy",
                        Polling.NORMAL,
                        () -> machine.run("sh -c", "kubectl get --raw /readyz || :").equals("ok"));
        return join;
    }

    private String startReplica(Machine replica, String flags)
            throws IOException, InterruptedException {
        return up(
                replica.name(),
                replica,
                flags + " --name " + replica.name() + " --bind-address " + replica.address());
    }

    /// Runs `leme up`, and returns the command for workers.
    private String up(String name, Machine host, String flags)
            throws IOException, InterruptedException {
        List<String> command = ServerProgram.lemeUpCommand(settings.javaOptions());
        command.addAll(Machine.words(flags, "--data-dir", dataDirectory(host)));
        ServerProcess leme = host.start("leme", command);
        servers.put(name, leme);
        leme.awaitReady(name, Polling.NORMAL, () -> leme.logText().contains("kubeadm join"));
        // All machines share /rig.
        return "kubeadm join --config " + dataDirectory(host) + "/join.yaml";
    }

    /// Runs a command such as `member invite` on a machine of Leme, and returns its output.
    String leme(Machine host, String words) throws IOException, InterruptedException {
        List<String> command = ServerProgram.lemeTerminalCommand(settings.javaOptions());
        command.addAll(Machine.words(words, "--data-dir", dataDirectory(host)));
        return host.run("env", command.toArray(String[]::new));
    }

    /// Gives kubectl the credentials of a machine of Leme, and the address that workers use.
    void copyKubeconfig(Machine host) throws IOException, InterruptedException {
        Files.writeString(
                machine.rig().resolve("kubeconfig"),
                host.run("cat", dataDirectory(host) + "/kubeconfig")
                        .replaceFirst("https://[^:]+", "https://" + machine.address()));
    }

    String dataDirectory(Machine host) {
        return host.equals(machine) ? "/rig/leme" : "/rig/" + host.name() + "/data";
    }

    /// Returns when Leme's own controllers and scheduler stand by.
    private void startControllers() throws IOException, InterruptedException {
        ServerProcess leme = Objects.requireNonNull(servers.get("leme"));
        for (String name : Kind.MIXED.programs()) {
            launch(name, Machine.words(name + " --kubeconfig /rig/kubeconfig --secure-port 0"))
                    .awaitReady(
                            name,
                            Polling.NORMAL,
                            () -> leme.logText().contains(name + " stands by"));
        }
    }

    /// Runs the commands of kubeadm's static pods.
    private String startKubernetes() throws IOException, InterruptedException {
        // Uses long leases, because a server exits if it loses its lease, and is not restarted.
        configureKubeadm(
                """
                etcd: {local: {dataDir: /rig/etcd}}
                controllerManager: &patient
                  extraArgs:
                  - {name: leader-elect-lease-duration, value: 6m}
                  - {name: leader-elect-renew-deadline, value: 5m}
                scheduler: *patient
                """);
        runPhases("certs all", "kubeconfig all", "etcd local", "control-plane all");
        machine.run("cp /etc/kubernetes/super-admin.conf /rig/kubeconfig");
        for (String name : Kind.KUBERNETES.programs()) {
            JsonNode pod =
                    new YAMLMapper()
                            .readTree(
                                    machine.run("cat /etc/kubernetes/manifests/" + name + ".yaml"));
            JsonNode container = pod.at("/spec/containers/0");
            ServerProcess server =
                    launch(
                            name,
                            container.path("command").valueStream().map(JsonNode::asText).toList());
            String probe =
                    "curl -ks -o /dev/null -w '%%{http_code}' %s://%s:%s%s || true"
                            .formatted(
                                    container.at("/startupProbe/httpGet/scheme").asText(),
                                    container.at("/startupProbe/httpGet/host").asText(),
                                    container.at("/ports/0/containerPort"),
                                    container.at("/startupProbe/httpGet/path").asText());
            server.awaitReady(
                    name, Duration.ofMillis(500), () -> machine.run("sh -c", probe).equals("200"));
        }
        runPhases("upload-config all", "bootstrap-token");
        return finishKubeadm();
    }

    /// @param more further fields of the ClusterConfiguration
    void configureKubeadm(String more) throws IOException, InterruptedException {
        machine.write(
                "/rig/kubeadm.yaml",
                RigDirectory.resource("kubeadm.yaml")
                                .formatted(
                                        machine.address(),
                                        machine.run("kubeadm version -o short"),
                                        POD_NETWORK)
                        + more);
        // kubeadm looks for a default route even if it is given the address.
        machine.run("ip route add default dev eth0");
    }

    /// Installs the add-ons.
    ///
    /// @return the command with which workers join
    String finishKubeadm() throws IOException, InterruptedException {
        runPhases("addon all");
        // The packaged CoreDNS is older than this option of its cache.
        machine.run(
                "sh -c",
                "kubectl -n kube-system get configmap coredns -o yaml"
                        + " | sed '/^ *disable /d' | kubectl replace -f -");
        return machine.run("kubeadm token create --print-join-command");
    }

    private void runPhases(String... phases) throws IOException, InterruptedException {
        for (String phase : phases) {
            machine.run("kubeadm init phase " + phase + " --config /rig/kubeadm.yaml");
        }
    }

    private ServerProcess launch(String name, List<String> command) throws IOException {
        ServerProcess server = machine.start(name, command);
        servers.put(name, server);
        return server;
    }

    /// Sends SIGKILL to all servers. [#start] can restart [Kind#LEME] and [Kind#MIXED].
    void kill() {
        for (ServerProcess server : servers.values()) {
            server.process().children().forEach(ProcessHandle::destroyForcibly);
            server.process().onExit().join();
        }
    }

    @Override
    public List<Long> processIds() {
        return servers.values().stream()
                .flatMap(server -> server.process().children())
                .map(ProcessHandle::pid)
                .toList();
    }
}
