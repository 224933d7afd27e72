package io.leme.gateway.admission.podsecurity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The checks of a pod's privileges: users, capabilities and sysctls.
final class PrivilegeChecks {
    /// The capabilities that containers have by default.
    private static final Set<String> DEFAULT_CAPABILITIES =
            Set.of(
                    "AUDIT_WRITE",
                    "CHOWN",
                    "DAC_OVERRIDE",
                    "FOWNER",
                    "FSETID",
                    "KILL",
                    "MKNOD",
                    "NET_BIND_SERVICE",
                    "SETFCAP",
                    "SETGID",
                    "SETPCAP",
                    "SETUID",
                    "SYS_CHROOT");

    private PrivilegeChecks() {}

    /// Containers may not be privileged.
    static Optional<Violation> privileged(CheckedPod pod) {
        List<String> containers =
                pod.containers(each -> each.at("/securityContext/privileged").asBoolean(false));
        return violation("privileged", containers, " must not set securityContext.privileged=true");
    }

    /// Containers have to prevent that a program gets more privileges than its parent.
    static Optional<Violation> privilegeEscalation(CheckedPod pod) {
        String field = "/securityContext/allowPrivilegeEscalation";
        List<String> containers = pod.containers(each -> each.at(field).asBoolean(true));
        return violation(
                "allowPrivilegeEscalation != false",
                containers,
                " must set securityContext.allowPrivilegeEscalation=false");
    }

    /// Containers may add capabilities of the default set only.
    static Optional<Violation> addedCapabilities(CheckedPod pod) {
        return addedBeyond(DEFAULT_CAPABILITIES, pod)
                .map(detail -> new Violation("non-default capabilities", detail));
    }

    /// Containers have to drop all capabilities, and may only add `NET_BIND_SERVICE`.
    static Optional<Violation> droppedCapabilities(CheckedPod pod) {
        List<String> keeping =
                pod.containers(each ->
                        each.at("/securityContext/capabilities/drop")
                                .valueStream()
                                .noneMatch(dropped -> dropped.asText("").equals("ALL")));
        List<String> details = new ArrayList<>();
        if (!keeping.isEmpty()) {
            details.add(
                    Wording.containers(keeping)
                            + " must set securityContext.capabilities.drop=[\"ALL\"]");
        }
        addedBeyond(Set.of("NET_BIND_SERVICE"), pod).ifPresent(details::add);
        return details.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Violation("unrestricted capabilities", String.join("; ", details)));
    }

    private static Optional<String> addedBeyond(Set<String> allowed, CheckedPod pod) {
        var adding =
                pod.offenders(container ->
                        container
                                .at("/securityContext/capabilities/add")
                                .valueStream()
                                .map(added -> added.asText(""))
                                .filter(added -> !allowed.contains(added))
                                .toList());
        return adding.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s must not include %s in securityContext.capabilities.add"
                                .formatted(
                                        Wording.containers(adding.names()),
                                        Wording.quoted(adding.values())));
    }

    /// Containers have to run as another user than root, by a setting of their own or of the pod.
    static Optional<Violation> runAsNonRoot(CheckedPod pod) {
        String field = "runAsNonRoot";
        String reason = "runAsNonRoot != true";
        var setters = pod.setters(field, value -> !value.asBoolean());
        if (!setters.isEmpty()) {
            return Optional.of(
                    new Violation(
                            reason, setters + " must not set securityContext.runAsNonRoot=false"));
        }
        List<String> containers = pod.containersWithout(field);
        return containers.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                reason,
                                "pod or "
                                        + Wording.containers(containers)
                                        + " must set securityContext.runAsNonRoot=true"));
    }

    /// `runAsUser` may not be 0.
    static Optional<Violation> runAsUser(CheckedPod pod) {
        var setters = pod.setters("runAsUser", value -> value.asLong(-1) == 0);
        return setters.isEmpty()
                ? Optional.empty()
                : Optional.of(new Violation("runAsUser=0", setters + " must not set runAsUser=0"));
    }

    /// Containers have to see `/proc` as it is by default, with some of its files hidden.
    static Optional<Violation> procMount(CheckedPod pod) {
        var setters =
                pod.offenders(container -> {
                    String type = container.at("/securityContext/procMount").asText("Default");
                    return type.equals("Default") ? List.of() : List.of(type);
                });
        return violation(
                "procMount",
                setters.names(),
                " must not set securityContext.procMount to " + Wording.quoted(setters.values()));
    }

    /// Pods may set only those parameters of the kernel that affect no other pod.
    static PodCheck sysctls(Set<String> allowed) {
        return pod -> {
            List<String> forbidden =
                    pod.spec()
                            .at("/securityContext/sysctls")
                            .valueStream()
                            .map(each -> each.path("name").asText(""))
                            .filter(name -> !allowed.contains(name))
                            .toList();
            return forbidden.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Violation("forbidden sysctls", String.join(", ", forbidden)));
        };
    }

    private static Optional<Violation> violation(
            String reason, List<String> containers, String fault) {
        return containers.isEmpty()
                ? Optional.empty()
                : Optional.of(new Violation(reason, Wording.containers(containers) + fault));
    }
}
