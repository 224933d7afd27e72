package io.leme.launcher.cli;

import io.leme.controllers.config.JoinCredentials;
import io.leme.gateway.config.Activity;
import io.leme.gateway.server.GatewayServer;
import io.leme.launcher.flag.MachineSettings;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.simulation.config.SimulationSettings;
import java.io.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The text that `leme up` prints when it is ready: addresses, files and the next commands.
final class UpBanner {
    private static final double MILLIS_PER_SECOND = 1000.0;

    private UpBanner() {}

    static String text(
            UpSettings settings,
            UpEndpoints endpoints,
            GatewayServer gateway,
            Optional<JoinCredentials> join,
            Duration took) {
        var data = settings.data();
        String dataDirectoryFlag =
                settings.dataDirectoryGiven()
                        ? " --data-dir " + EnvCommand.quoted(data.root().toString())
                        : "";
        return """
        Leme is ready (%.1f s).

          Kubernetes API  %s
          etcd API        %s%s
          kubeconfig      %s
          data directory  %s%s%s

        %sIn another shell:
          eval "$(%s env%s)"
          %s kv put colour red    # keys: also get, list, del, watch and lock
          curl -K "$LEME_CURL" "$LEME_URL/version"
          kubectl get %s
          etcdctl get /registry/ --prefix --keys-only

        Stop with Ctrl-C.
        """
                .formatted(
                        took.toMillis() / MILLIS_PER_SECOND,
                        endpoints.gateway(),
                        endpoints.store(),
                        console(settings, endpoints, gateway),
                        data.kubeconfig(),
                        data.root(),
                        settings.inMemory() ? " (in memory, deleted at the end)" : "",
                        settings.cluster().map(UpBanner::nodes).orElse("")
                                + limits(settings.api().activity()),
                        replication(settings)
                                + join.map(each -> joining(each, UpWorkers.joinFile(data)))
                                        .orElse(""),
                        launcher(),
                        dataDirectoryFlag,
                        launcher(),
                        settings.cluster().isPresent() || join.isPresent()
                                ? "nodes"
                                : "namespaces");
    }

    /// The link signs its reader in as the administrator, so it must not reach a log. A container's
    /// terminal is a log too, but there a gateway on loopback is out of the reader's reach.
    private static String console(
            UpSettings settings, UpEndpoints endpoints, GatewayServer gateway) {
        if (!settings.gateway().serving().browsers().console()) {
            return "";
        }
        boolean isTerminal =
                Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
        boolean isPrivate = isTerminal && gateway.address().getAddress().isLoopbackAddress();
        return "\n  console         "
                + endpoints.gateway()
                + (isPrivate
                        ? gateway.consoleLink(UpCertificates.ADMIN).orElseThrow()
                        : "/console/ ('leme console' prints a link that signs you in)");
    }

    private static String replication(UpSettings settings) {
        Path members = settings.data().members();
        if (Files.exists(members)) {
            return """
            All members share this machine, so this is for seeing and testing failover.
            Kill one, and it starts again. Their process ids and logs are in
            %s, and 'leme status' names the leader.

            """
                    .formatted(members);
        }
        MachineSettings machine = settings.machine();
        return machine.address().isEmpty() || machine.singleMachineFlag().isPresent()
                ? ""
                : "This is member '%s'. 'leme member invite' adds a machine.\n\n"
                        .formatted(machine.name());
    }

    private static String joining(JoinCredentials join, Path file) {
        return """
        Copy %s to each worker, and run there as root:

          kubeadm join --config join.yaml

        Its token expires at %s, or with the next start.
        'kubeadm token create' makes another.

        """
                .formatted(file, KubernetesTime.seconds(join.expiry()));
    }

    private static String limits(Activity activity) {
        List<String> limits = new ArrayList<>();
        if (!activity.writable()) {
            limits.add("read-only");
        }
        if (!activity.maintains()) {
            limits.add("no controller runs");
        }
        if (!activity.callsServers()) {
            limits.add("no webhook or other server is called");
        }
        return limits.isEmpty() ? "" : "\n  limits          " + String.join(", ", limits);
    }

    private static String nodes(SimulationSettings cluster) {
        String speed = cluster.timeScale() == 1 ? "" : ", time scale " + cluster.timeScale();
        return "\n  nodes           " + cluster.nodes() + " simulated" + speed;
    }

    /// The launcher as it was called, which it passes on.
    private static String launcher() {
        String called = System.getenv().getOrDefault("LEME_COMMAND", "./leme");
        return called.contains(" ") ? EnvCommand.quoted(called) : called;
    }
}
