package io.leme.gateway.http.engine;

import io.leme.common.tls.Identity;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;

/// The TLS identities of the server.
///
/// @param chain the server's certificate, followed by its issuers
/// @param key private key of the first certificate
/// @param clientAuthorities sent to clients as acceptable issuers, so that they can choose a
///   certificate; may be empty
/// @param byName take the place of the certificate for a host name in lower case, a wildcard or a
///   local address
public record TlsSettings(
        List<X509Certificate> chain,
        PrivateKey key,
        List<X509Certificate> clientAuthorities,
        Map<String, Identity> byName) {
    public TlsSettings {
        chain = List.copyOf(chain);
        clientAuthorities = List.copyOf(clientAuthorities);
        byName = Map.copyOf(byName);
    }
}
