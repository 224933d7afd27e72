package io.leme.gateway.config.serving;

import java.util.List;

/// A certificate for the clients that ask for certain names.
///
/// @param names host names, wildcards such as `*.example.com`, and addresses of the gateway; empty
///   for the host names in the certificate
public record SniCertificate(KeyPairFiles files, List<String> names) {
    public SniCertificate {
        names = List.copyOf(names);
    }
}
