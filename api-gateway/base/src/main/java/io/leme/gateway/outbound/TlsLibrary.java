package io.leme.gateway.outbound;

/// The implementation of TLS that an [OutboundClient] uses. Certificates are verified alike.
public enum TlsLibrary {
    JDK,
    /// That of gRPC, which in a new JVM connects some 50 ms sooner. It is used only with HTTP/1.1,
    /// and knows neither Ed25519 nor P-521.
    BORINGSSL
}
