package io.leme.launcher.machine;

import io.leme.machinery.pki.ClusterKeys;
import java.util.List;
import java.util.Map;

/// The messages between a new machine and a gateway. The machine fetches the [Greeting] without
/// verifying the gateway, and sends its token only on a connection that the pinned CA verifies:
/// first for a check that changes nothing, and then to join.
final class JoinProtocol {
    static final String GREETING = "/leme/cluster/ca";
    static final String CHECK = "/leme/cluster/join/check";
    static final String JOIN = "/leme/cluster/join";

    private JoinProtocol() {}

    /// @param authorities as PEM
    record Greeting(String authorities, long epochMillis) {}

    /// @param exactName false if the cluster may append a number to a name that is taken
    record Application(String name, boolean exactName, String peerUrl, String publicKey) {}

    /// @param peerUrls of the members that the gateway reaches
    record CheckResult(List<String> peerUrls) {}

    /// A [Welcome] for the applicant's key, so that a used token is worth nothing to others.
    record Sealed(String welcome) {}

    /// @param files contents by flag
    /// @param encryption the generated configuration of encryption at rest; empty if there is none
    record Welcome(
            String name,
            List<String> peers,
            ClusterKeys keys,
            Map<String, List<String>> flags,
            Map<String, byte[]> files,
            String encryption) {}

    /// The part of a Kubernetes Status that explains a refusal.
    record Refusal(String message) {}
}
