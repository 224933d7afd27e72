package io.leme.testbed.cluster;

import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.load.Target;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/// The certificates of a cluster on this machine: one authority, and one pair for both ports of all
/// members.
public record ClusterCertificates(Path directory) {
    /// Writes the files that are missing.
    public static ClusterCertificates create(Path directory) {
        var keys = PkiDirectory.open(directory, Clock.systemUTC(), new SecureRandom());
        List<String> hosts = List.of("localhost", "127.0.0.1");
        var _ = keys.identity("member", CertificateProfile.peer("member", hosts));
        return new ClusterCertificates(directory);
    }

    List<String> memberFlags() {
        Path certificate = directory.resolve("member.crt");
        Path key = directory.resolve("member.key");
        return List.of(
                "--cert-file=" + certificate,
                "--key-file=" + key,
                "--peer-cert-file=" + certificate,
                "--peer-key-file=" + key,
                "--peer-trusted-ca-file=" + ofClients().trustedCa(),
                "--peer-client-cert-auth");
    }

    Target.Tls ofClients() {
        return new Target.Tls(directory.resolve("ca.crt"), Optional.empty(), Optional.empty());
    }
}
