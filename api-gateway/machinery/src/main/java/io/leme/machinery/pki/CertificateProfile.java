package io.leme.machinery.pki;

import java.util.List;

/// The content of a certificate: its subject, host names and purpose.
///
/// @param keyKind algorithm of the key
/// @param commonName CN of the subject; the user name of a client
/// @param organizations O values of the subject; the groups of a client
/// @param hosts DNS names and IP addresses for the subject alternative name; empty for clients
/// @param server whether it is valid for TLS servers
/// @param client whether it is valid for TLS clients
public record CertificateProfile(
        KeyKind keyKind,
        String commonName,
        List<String> organizations,
        List<String> hosts,
        boolean server,
        boolean client) {

    /// A key algorithm, by its name in the JDK.
    public enum KeyKind {
        /// ECDSA on P-256: small and fast, for Leme's own processes.
        EC,
        /// RSA with 2048 bits, for keys that other programs read, because some support nothing else
        /// (the fabric8 Kubernetes client needs additional libraries for EC keys).
        RSA
    }

    public CertificateProfile {
        if (commonName.isBlank()) {
            throw new IllegalArgumentException("a certificate needs a common name");
        }
        if (!server && !client) {
            throw new IllegalArgumentException("a certificate must be for a server or a client");
        }
        organizations = List.copyOf(organizations);
        hosts = List.copyOf(hosts);
    }

    /// A client certificate for a process of Leme.
    public static CertificateProfile client(String commonName, String... organizations) {
        List<String> groups = List.of(organizations);
        return new CertificateProfile(KeyKind.EC, commonName, groups, List.of(), false, true);
    }

    /// A client certificate for a person, who may use it with any program.
    public static CertificateProfile person(String commonName, String... organizations) {
        List<String> groups = List.of(organizations);
        return new CertificateProfile(KeyKind.RSA, commonName, groups, List.of(), false, true);
    }

    /// A server certificate for the given host names.
    public static CertificateProfile server(String commonName, List<String> hosts) {
        return new CertificateProfile(KeyKind.EC, commonName, List.of(), hosts, true, false);
    }

    /// A certificate for a store member, which is both server and client of its peers.
    public static CertificateProfile peer(String commonName, List<String> hosts) {
        return new CertificateProfile(KeyKind.EC, commonName, List.of(), hosts, true, true);
    }
}
