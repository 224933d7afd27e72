package io.leme.store.tls;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Additional requirements for the certificates of TLS clients, and of the peers that a member
/// dials.
///
/// @param revocations the file with a list of revoked certificates
/// @param commonNames if there are any, a certificate must have one of them
/// @param hostnames if there are any, a certificate must be valid for one of them
public record ClientCertificateRules(
        Optional<Path> revocations, List<String> commonNames, List<String> hostnames) {
    public static final ClientCertificateRules NONE =
            new ClientCertificateRules(Optional.empty(), List.of(), List.of());

    public ClientCertificateRules {
        commonNames = List.copyOf(commonNames);
        hostnames = List.copyOf(hostnames);
    }
}
