package io.leme.gateway.admission.podsecurity;

import static io.leme.gateway.admission.podsecurity.PodCheck.exceptUserNamespaces;
import static io.leme.gateway.admission.podsecurity.PodCheck.exceptWindows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The checks of each level in each version of Kubernetes, in the order of messages.
///
/// The level `restricted` has all checks of `baseline`, except for those that one of its own makes
/// superfluous.
final class PodSecurityStandards {
    private static final Set<String> SYSCTLS =
            Set.of(
                    "kernel.shm_rmid_forced",
                    "net.ipv4.ip_local_port_range",
                    "net.ipv4.tcp_syncookies",
                    "net.ipv4.ping_group_range",
                    "net.ipv4.ip_unprivileged_port_start");
    private static final Set<String> SYSCTLS_27 = with(SYSCTLS, "net.ipv4.ip_local_reserved_ports");
    private static final Set<String> SYSCTLS_29 =
            with(
                    SYSCTLS_27,
                    "net.ipv4.tcp_keepalive_time",
                    "net.ipv4.tcp_fin_timeout",
                    "net.ipv4.tcp_keepalive_intvl",
                    "net.ipv4.tcp_keepalive_probes");
    private static final Set<String> SYSCTLS_32 =
            with(SYSCTLS_29, "net.ipv4.tcp_rmem", "net.ipv4.tcp_wmem");

    private static final Set<String> SYSCTLS_37 =
            with(SYSCTLS_32, "net.ipv4.tcp_slow_start_after_idle", "net.ipv4.tcp_notsent_lowat");
    private static final Set<String> SELINUX_TYPES =
            Set.of("container_t", "container_init_t", "container_kvm_t");
    private static final Set<String> SELINUX_TYPES_31 = with(SELINUX_TYPES, "container_engine_t");

    private static final long NEWEST = SecurityStandard.LATEST;

    private static final List<Row> TABLE =
            List.of(
                    both(0, NEWEST, ProfileChecks::appArmor),
                    baseline(0, NEWEST, PrivilegeChecks::addedCapabilities),
                    restricted(0, 21, PrivilegeChecks::addedCapabilities),
                    both(0, NEWEST, HostChecks::hostNamespaces),
                    baseline(0, NEWEST, HostChecks::hostPathVolumes),
                    both(0, NEWEST, HostChecks::hostPorts),
                    both(34, NEWEST, HostChecks::requestedHosts),
                    both(0, NEWEST, PrivilegeChecks::privileged),
                    both(0, 34, PrivilegeChecks::procMount),
                    baseline(35, NEWEST, exceptUserNamespaces(PrivilegeChecks::procMount)),
                    both(0, 30, ProfileChecks.seLinux(SELINUX_TYPES)),
                    both(31, NEWEST, ProfileChecks.seLinux(SELINUX_TYPES_31)),
                    both(0, 18, ProfileChecks::seccompAnnotations),
                    baseline(19, NEWEST, ProfileChecks::seccomp),
                    both(0, 26, PrivilegeChecks.sysctls(SYSCTLS)),
                    both(27, 28, PrivilegeChecks.sysctls(SYSCTLS_27)),
                    both(29, 31, PrivilegeChecks.sysctls(SYSCTLS_29)),
                    both(32, 36, PrivilegeChecks.sysctls(SYSCTLS_32)),
                    both(37, NEWEST, PrivilegeChecks.sysctls(SYSCTLS_37)),
                    both(0, NEWEST, HostChecks::hostProcesses),
                    restricted(8, 24, PrivilegeChecks::privilegeEscalation),
                    restricted(25, NEWEST, exceptWindows(PrivilegeChecks::privilegeEscalation)),
                    restricted(22, 24, PrivilegeChecks::droppedCapabilities),
                    restricted(25, NEWEST, exceptWindows(PrivilegeChecks::droppedCapabilities)),
                    restricted(35, NEWEST, PrivilegeChecks::procMount),
                    restricted(0, NEWEST, HostChecks::volumeTypes),
                    restricted(0, 34, PrivilegeChecks::runAsNonRoot),
                    restricted(35, NEWEST, exceptUserNamespaces(PrivilegeChecks::runAsNonRoot)),
                    restricted(23, 34, PrivilegeChecks::runAsUser),
                    restricted(35, NEWEST, exceptUserNamespaces(PrivilegeChecks::runAsUser)),
                    restricted(19, 24, ProfileChecks::requiredSeccomp),
                    restricted(25, NEWEST, exceptWindows(ProfileChecks::requiredSeccomp)));

    /// A check, and the standards that have it.
    ///
    /// @param first minor version
    /// @param last minor version
    private record Row(Set<SecurityLevel> levels, long first, long last, PodCheck check) {
        boolean isPartOf(SecurityStandard standard) {
            return levels.contains(standard.level())
                    && first <= standard.minor()
                    && standard.minor() <= last;
        }
    }

    private PodSecurityStandards() {}

    private static Row both(long first, long last, PodCheck check) {
        return new Row(
                Set.of(SecurityLevel.BASELINE, SecurityLevel.RESTRICTED), first, last, check);
    }

    private static Row baseline(long first, long last, PodCheck check) {
        return new Row(Set.of(SecurityLevel.BASELINE), first, last, check);
    }

    private static Row restricted(long first, long last, PodCheck check) {
        return new Row(Set.of(SecurityLevel.RESTRICTED), first, last, check);
    }

    private static Set<String> with(Set<String> values, String... more) {
        Set<String> all = new HashSet<>(values);
        all.addAll(Arrays.asList(more));
        return Set.copyOf(all);
    }

    /// The violations of a pod; empty if it is allowed.
    static List<Violation> violations(SecurityStandard standard, CheckedPod pod) {
        if (standard.level() == SecurityLevel.PRIVILEGED) {
            return List.of();
        }
        List<Violation> violations = new ArrayList<>();
        for (Row row : TABLE) {
            if (row.isPartOf(standard)) {
                Optional<Violation> violation = row.check().check(pod);
                violation.ifPresent(violations::add);
            }
        }
        return violations;
    }
}
