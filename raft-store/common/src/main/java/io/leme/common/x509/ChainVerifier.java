package io.leme.common.x509;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the certificates of clients and servers against a set of roots, as Go's
/// `Certificate.Verify` does. It checks no revocation.
///
/// Threads: any.
public final class ChainVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(ChainVerifier.class);

    /// Go's TLS refuses larger keys, because they make a check expensive.
    private static final int MAX_RSA_BITS = 8192;

    private final List<X509Certificate> authorities;
    private final List<ParsedCertificate> roots;

    /// A verified chain.
    ///
    /// @param notAfter when the first of its certificates expires, which may be the root
    public record Verified(ParsedCertificate leaf, Instant notAfter) {}

    /// Leaves out the certificates that Go would not read. Without any, nobody is trusted.
    public ChainVerifier(List<X509Certificate> authorities) {
        this(authorities, true);
    }

    private ChainVerifier(List<X509Certificate> authorities, boolean warns) {
        List<ParsedCertificate> parsed = new ArrayList<>();
        for (X509Certificate authority : authorities) {
            try {
                parsed.add(ParsedCertificate.of(authority));
            } catch (CertificateException unreadable) {
                if (warns) {
                    LOG.warn(
                            "the authority {} is not trusted: {}",
                            Quoted.text(authority.getSubjectX500Principal().getName()),
                            unreadable.getMessage());
                }
            }
        }
        this.authorities = List.copyOf(authorities);
        this.roots = List.copyOf(parsed);
    }

    /// With more roots. Unreadable ones cause no warning, because they are those of the system.
    public ChainVerifier with(List<X509Certificate> more) {
        return new ChainVerifier(
                Stream.concat(authorities.stream(), more.stream()).distinct().toList(), false);
    }

    /// With the roots of the Java runtime.
    public static ChainVerifier ofPlatform() throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        List<X509Certificate> all = new ArrayList<>();
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509TrustManager platform) {
                all.addAll(List.of(platform.getAcceptedIssuers()));
            }
        }
        return new ChainVerifier(all, false);
    }

    public List<X509Certificate> authorities() {
        return authorities;
    }

    /// @param presented the leaf, and then any certificates in any order
    public Verified verifyClient(List<X509Certificate> presented, Instant now)
            throws CertificateException {
        return verify(presented, KeyPurpose.CLIENT, Optional.empty(), now);
    }

    /// @param presented the leaf, and then any certificates in any order
    /// @param host the name or the address that the leaf must be valid for
    public Verified verifyServer(
            List<X509Certificate> presented, Optional<String> host, Instant now)
            throws CertificateException {
        return verify(presented, KeyPurpose.SERVER, host, now);
    }

    private Verified verify(
            List<X509Certificate> presented, KeyPurpose purpose, Optional<String> host, Instant now)
            throws CertificateException {
        List<ParsedCertificate> parsed = parse(presented);
        ParsedCertificate leaf = parsed.removeFirst();
        leaf.checkUsable(now);
        if (host.isPresent()) {
            HostNames.require(leaf.extensions().names(), host.get());
        }
        List<ParsedCertificate> chain = new ChainSearch(roots, parsed, purpose, now).from(leaf);
        return new Verified(
                leaf,
                chain.stream()
                        .map(ParsedCertificate::notAfter)
                        .min(Comparator.naturalOrder())
                        .orElseThrow());
    }

    private static List<ParsedCertificate> parse(List<X509Certificate> presented)
            throws CertificateException {
        if (presented.isEmpty()) {
            throw new CertificateException("tls: no certificate was provided");
        }
        List<ParsedCertificate> parsed = new ArrayList<>();
        for (X509Certificate each : presented) {
            parsed.add(ParsedCertificate.of(each));
            if (parsed.getLast().key().rsaBits() > MAX_RSA_BITS) {
                throw new CertificateException(
                        "tls: certificate with an RSA key larger than " + MAX_RSA_BITS + " bits");
            }
        }
        return parsed;
    }
}
