package io.leme.gateway.config;

import java.util.List;

/// The cipher suites, key exchanges and protocols that the port accepts.
///
/// @param tls12 the cipher suites of TLS 1.2, the preferred ones first; empty if only TLS 1.3 is
///   accepted
/// @param keyExchanges the preferred ones first; empty for those of the TLS library
/// @param http2 whether HTTP/2 is served beside HTTP/1.1
public record TlsPolicy(List<CipherSuite> tls12, List<KeyExchange> keyExchanges, boolean http2) {
    public static final TlsPolicy STANDARD =
            new TlsPolicy(CipherSuite.of(CipherSuite.Grade.AEAD), List.of(), true);

    public TlsPolicy {
        tls12 = tls12.stream().distinct().sorted().toList();
        keyExchanges = keyExchanges.stream().distinct().sorted().toList();
    }
}
