package io.leme.gateway.config;

import java.util.List;

/// The settings of the port and its connections.
///
/// @param sniCertificates in the order of precedence
/// @param maxStreams concurrent requests on one connection of HTTP/2
/// @param goawayChance with which a request of HTTP/2 makes its client connect anew
/// @param sharePort whether other processes may listen on the same address and port
/// @param shareAddress whether `SO_REUSEADDR` is set also where that is not the default
public record ConnectionSettings(
        TlsPolicy tls,
        List<SniCertificate> sniCertificates,
        int maxStreams,
        double goawayChance,
        boolean sharePort,
        boolean shareAddress) {
    public static final ConnectionSettings STANDARD =
            new ConnectionSettings(TlsPolicy.STANDARD, List.of(), 250, 0, false, false);

    public ConnectionSettings {
        sniCertificates = List.copyOf(sniCertificates);
    }
}
