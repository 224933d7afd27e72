package io.leme.client.config;

import java.nio.file.Path;
import java.util.Objects;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Trusted authorities and client certificate, as PEM files.
///
/// The client reads the files when it is built, and checks them for changes every second, so that
/// certificates can be replaced without a restart. After the client's certificate has changed, new
/// calls use a new connection, and open ones finish on the old one.
///
/// @param certificateAuthorities trusted authorities of server certificates; null for those of the
///   platform
/// @param certificateChain the client's certificate, followed by its issuers; null for none
/// @param privateKey the key of the client's certificate, which may be in the same file: PKCS #8,
///   PKCS #1 or SEC 1, not encrypted; set if and only if `certificateChain` is
/// @param trustManager verifies servers, with their host names, in place of
///   `certificateAuthorities`; null for the rules of the JDK
/// @param serverName that servers are asked for and have to prove; null for the host of each
///   endpoint
public record TlsMaterial(
        @Nullable Path certificateAuthorities,
        @Nullable Path certificateChain,
        @Nullable Path privateKey,
        @Nullable X509ExtendedTrustManager trustManager,
        @Nullable String serverName) {
    public TlsMaterial {
        if (certificateAuthorities != null && trustManager != null) {
            throw new IllegalArgumentException(
                    "authorities and a trust manager exclude each other");
        }
        if ((certificateChain == null) != (privateKey == null)) {
            throw new IllegalArgumentException(
                    "a certificate requires its key, and a key its certificate");
        }
    }

    /// Expects the host of each endpoint in its certificate.
    public TlsMaterial(
            @Nullable Path certificateAuthorities,
            @Nullable Path certificateChain,
            @Nullable Path privateKey,
            @Nullable X509ExtendedTrustManager trustManager) {
        this(certificateAuthorities, certificateChain, privateKey, trustManager, null);
    }

    /// Verifies servers by the rules of the JDK.
    public TlsMaterial(
            @Nullable Path certificateAuthorities,
            @Nullable Path certificateChain,
            @Nullable Path privateKey) {
        this(certificateAuthorities, certificateChain, privateKey, null);
    }

    /// Trusts these authorities, without a client certificate.
    public static TlsMaterial trusting(Path certificateAuthorities) {
        return new TlsMaterial(Objects.requireNonNull(certificateAuthorities), null, null);
    }

    /// Trusts the authorities of the platform, without a client certificate.
    public static TlsMaterial platform() {
        return new TlsMaterial(null, null, null);
    }

    /// Adds a client certificate.
    public TlsMaterial withIdentity(Path newCertificateChain, Path newPrivateKey) {
        return new TlsMaterial(
                certificateAuthorities,
                newCertificateChain,
                newPrivateKey,
                trustManager,
                serverName);
    }
}
