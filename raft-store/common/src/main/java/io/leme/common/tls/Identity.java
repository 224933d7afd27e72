package io.leme.common.tls;

import io.leme.common.pem.KeyPairCheck;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/// A certificate and the private key that belongs to it.
///
/// @param chain presented to the peer: the certificate, and then those of its issuers
/// @param key private key; stored in its own file and never sent
public record Identity(List<X509Certificate> chain, PrivateKey key) {
    public Identity {
        chain = List.copyOf(chain);
    }

    /// An identity without intermediates.
    public Identity(X509Certificate certificate, PrivateKey key) {
        this(List.of(certificate), key);
    }

    public X509Certificate certificate() {
        return chain.getFirst();
    }

    /// Whether the certificate and the key belong together.
    public boolean isPair() {
        return KeyPairCheck.isPair(certificate(), key);
    }
}
