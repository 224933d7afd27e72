package io.leme.gateway.admission.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The checks of a pod's access to its node: host namespaces, ports, paths and processes.
final class HostChecks {
    private static final Set<String> HARMLESS_VOLUMES =
            Set.of(
                    "configMap",
                    "csi",
                    "downwardAPI",
                    "emptyDir",
                    "ephemeral",
                    "image",
                    "persistentVolumeClaim",
                    "projected",
                    "secret");

    private static final List<String> REQUESTS =
            List.of(
                    "/livenessProbe",
                    "/readinessProbe",
                    "/startupProbe",
                    "/lifecycle/postStart",
                    "/lifecycle/preStop");

    private HostChecks() {}

    /// `hostNetwork`, `hostPID` and `hostIPC` may not be true.
    static Optional<Violation> hostNamespaces(CheckedPod pod) {
        List<String> shared =
                Stream.of("hostNetwork", "hostPID", "hostIPC")
                        .filter(field -> pod.spec().path(field).asBoolean(false))
                        .map(field -> field + "=true")
                        .toList();
        return shared.isEmpty()
                ? Optional.empty()
                : Optional.of(new Violation("host namespaces", String.join(", ", shared)));
    }

    /// Volumes may not be of the type `hostPath`.
    static Optional<Violation> hostPathVolumes(CheckedPod pod) {
        List<String> volumes =
                pod.spec()
                        .path("volumes")
                        .valueStream()
                        .filter(volume -> volume.path("hostPath").isObject())
                        .map(volume -> volume.path("name").asText(""))
                        .toList();
        return volumes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Violation("hostPath volumes", volumes(volumes)));
    }

    /// Volumes may only be of types that need no access to the node or to a storage system.
    static Optional<Violation> volumeTypes(CheckedPod pod) {
        List<String> volumes = new ArrayList<>();
        SortedSet<String> types = new TreeSet<>();
        for (JsonNode volume : pod.spec().path("volumes")) {
            String type =
                    volume.propertyStream()
                            .filter(field -> field.getValue().isObject())
                            .map(field -> field.getKey())
                            .findFirst()
                            .orElse("unknown");
            if (!HARMLESS_VOLUMES.contains(type)) {
                volumes.add(volume.path("name").asText(""));
                types.add(type);
            }
        }
        return volumes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                "restricted volume types",
                                "%s %s restricted volume %s %s"
                                        .formatted(
                                                volumes(volumes),
                                                use(volumes),
                                                Wording.counted("type", types),
                                                Wording.quoted(types))));
    }

    /// Containers may not use ports of the node.
    static Optional<Violation> hostPorts(CheckedPod pod) {
        var users = pod.offenders(HostChecks::hostPorts);
        return users.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                "hostPort",
                                "%s %s %s %s"
                                        .formatted(
                                                Wording.containers(users.names()),
                                                use(users.names()),
                                                Wording.counted("hostPort", users.values()),
                                                String.join(", ", users.values()))));
    }

    private static List<String> hostPorts(JsonNode container) {
        return container
                .path("ports")
                .valueStream()
                .map(port -> port.path("hostPort").asText("0"))
                .filter(port -> !port.equals("0"))
                .toList();
    }

    /// Probes and lifecycle handlers may only call their own pod: the kubelet would call other
    /// hosts from the network of the node.
    static Optional<Violation> requestedHosts(CheckedPod pod) {
        var users = pod.offenders(HostChecks::requestedHosts);
        return users.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                "probe or lifecycle host",
                                "%s %s probe or lifecycle %s %s"
                                        .formatted(
                                                Wording.containers(
                                                        users.names().stream().sorted().toList()),
                                                use(users.names()),
                                                Wording.counted("host", users.values()),
                                                Wording.quoted(users.values()))));
    }

    private static List<String> requestedHosts(JsonNode container) {
        return REQUESTS.stream()
                .map(container::at)
                .flatMap(request -> Stream.of(request.path("httpGet"), request.path("tcpSocket")))
                .map(action -> action.path("host").asText(""))
                .filter(host -> !host.isEmpty())
                .toList();
    }

    /// Containers may not be processes of a Windows node.
    static Optional<Violation> hostProcesses(CheckedPod pod) {
        var setters = pod.setters("windowsOptions/hostProcess", JsonNode::asBoolean);
        return setters.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                "hostProcess",
                                setters
                                        + " must not set securityContext.windowsOptions.hostProcess"
                                        + "=true"));
    }

    private static String volumes(List<String> names) {
        return Wording.counted("volume", names) + " " + Wording.quoted(names);
    }

    private static String use(List<String> users) {
        return users.size() == 1 ? "uses" : "use";
    }
}
