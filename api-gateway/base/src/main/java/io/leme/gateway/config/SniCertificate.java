package io.leme.gateway.config;

import io.leme.machinery.pki.IdentityFiles;
import java.util.List;

/// A certificate for the clients that ask for certain names.
///
/// @param names host names, wildcards such as `*.example.com`, and addresses of the gateway; empty
///   for the host names in the certificate
public record SniCertificate(IdentityFiles files, List<String> names) {
    public SniCertificate {
        names = List.copyOf(names);
    }
}
