package io.leme.gateway.admission.podsecurity;

import java.util.Set;

/// The standards of namespaces without labels, and what is exempt from all standards.
public record PodSecurityConfiguration(
        SecurityStandard enforce,
        SecurityStandard audit,
        SecurityStandard warn,
        Exemptions exemptions) {
    public static final PodSecurityConfiguration NONE =
            new PodSecurityConfiguration(
                    SecurityStandard.PRIVILEGED,
                    SecurityStandard.PRIVILEGED,
                    SecurityStandard.PRIVILEGED,
                    new Exemptions(Set.of(), Set.of(), Set.of()));

    /// @param usernames of those who write the pod; for a workload that is its controller
    public record Exemptions(
            Set<String> usernames, Set<String> namespaces, Set<String> runtimeClasses) {
        public Exemptions {
            usernames = Set.copyOf(usernames);
            namespaces = Set.copyOf(namespaces);
            runtimeClasses = Set.copyOf(runtimeClasses);
        }

        boolean hasRuntimeClassOf(CheckedPod pod) {
            return runtimeClasses.contains(pod.spec().path("runtimeClassName").asText(""));
        }
    }
}
