package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.meta.status.GoText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The sysctls that a node lets pods set: the safe ones, and those that an annotation of the node
/// names, as a kubelet's `--allowed-unsafe-sysctls` does.
public record SysctlAllowlist(KubeObject node) {
    private static final String ANNOTATION = SimulationKeys.PREFIX + "allowed-unsafe-sysctls";

    private static final Set<String> SAFE =
            Set.of(
                    "kernel.shm_rmid_forced",
                    "net.ipv4.ip_local_port_range",
                    "net.ipv4.ip_local_reserved_ports",
                    "net.ipv4.ip_unprivileged_port_start",
                    "net.ipv4.ping_group_range",
                    "net.ipv4.tcp_fin_timeout",
                    "net.ipv4.tcp_keepalive_intvl",
                    "net.ipv4.tcp_keepalive_probes",
                    "net.ipv4.tcp_keepalive_time",
                    "net.ipv4.tcp_notsent_lowat",
                    "net.ipv4.tcp_rmem",
                    "net.ipv4.tcp_slow_start_after_idle",
                    "net.ipv4.tcp_syncookies",
                    "net.ipv4.tcp_wmem");

    /// The kernel's namespaces, named as in a kubelet's messages, with the sysctls that they hold.
    private enum KernelNamespace {
        IPC(
                "IPC",
                "kernel\\.(sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)|fs\\.mqueue\\..*"),
        NET("Net", "net\\..*"),
        USER("User", "user\\..*"),
        UTS("UTS", "kernel\\.domainname");

        private final String title;
        private final String names;

        KernelNamespace(String title, String names) {
            this.title = title;
            this.names = names;
        }

        /// @param pattern a name, or a prefix and `*`
        static Optional<KernelNamespace> of(String pattern) {
            return Stream.of(values())
                    .filter(_ -> pattern.matches("[-_a-z0-9./]*[a-z0-9*]"))
                    .filter(each -> pattern.replace("*", "").matches(each.names))
                    .findFirst();
        }

        boolean isSharedWithHost(JsonNode spec) {
            return switch (this) {
                case IPC -> spec.path("hostIPC").asBoolean();
                case NET -> spec.path("hostNetwork").asBoolean();
                case USER -> spec.path("hostUsers").asBoolean(true);
                case UTS -> false;
            };
        }
    }

    /// The message of `SysctlForbidden`; empty if the pod may set all of its sysctls.
    public Optional<String> refusal(JsonNode podSpec) {
        for (JsonNode each : podSpec.path("securityContext").path("sysctls")) {
            String name = withDots(each.path("name").asText(""));
            Optional<String> why = objection(name, podSpec);
            if (why.isPresent()) {
                return Optional.of("forbidden sysctl: " + GoText.quoted(name) + " " + why.get());
            }
        }
        return Optional.empty();
    }

    private Optional<String> objection(String name, JsonNode podSpec) {
        Optional<KernelNamespace> namespace =
                Stream.concat(SAFE.stream(), patterns())
                        .filter(pattern ->
                                pattern.endsWith("*")
                                        ? name.startsWith(pattern.replace("*", ""))
                                        : name.equals(pattern))
                        .flatMap(pattern -> KernelNamespace.of(pattern).stream())
                        .findFirst();
        if (namespace.isEmpty()) {
            return Optional.of("not allowlisted");
        }
        return namespace
                .filter(each -> each.isSharedWithHost(podSpec))
                .map(each -> "not allowed with host " + each.title + " enabled");
    }

    /// A message for each entry of the annotation that is ignored.
    public List<String> problems() {
        return patterns()
                .filter(pattern -> KernelNamespace.of(pattern).isEmpty())
                .map(pattern ->
                        ("The annotation %s has %s, which is not a namespaced sysctl or"
                                        + " prefix such as net.*")
                                .formatted(ANNOTATION, GoText.quoted(pattern)))
                .toList();
    }

    private Stream<String> patterns() {
        return node.annotation(ANNOTATION).stream()
                .flatMap(list -> Stream.of(list.split(",")))
                .map(pattern -> withDots(pattern.strip()))
                .filter(pattern -> !pattern.isEmpty());
    }

    /// If the first separator of a name is a slash, slashes and dots have changed places.
    private static String withDots(String name) {
        if (!name.split("\\.", 2)[0].contains("/")) {
            return name;
        }
        return Stream.of(name.split("/", -1))
                .map(part -> part.replace('.', '/'))
                .collect(Collectors.joining("."));
    }
}
