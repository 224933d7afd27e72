package io.leme.machinery.pki;

import io.leme.common.file.DurableFiles;
import io.leme.common.tls.Identity;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory of the generated keys and certificates: `ca.crt`, `ca.key`, and `NAME.crt` and
/// `NAME.key` for each identity. They are created once and reused by later starts.
///
/// Only one process may use the directory at a time; the caller holds the lock of the data
/// directory.
public final class PkiDirectory {
    /// Remaining validity at which an identity is renewed.
    static final Duration RENEWED_BEFORE_END = Duration.ofDays(30);

    /// The names of all generated CAs begin with this.
    static final String AUTHORITY_NAME = "leme-ca";

    private static final String NEW_AUTHORITY =
            "For a new CA, which no client trusts yet, move only ca.crt and ca.key away: other"
                    + " files there, such as encryption.yaml, can't be replaced";

    private static final Logger LOG = LoggerFactory.getLogger(PkiDirectory.class);

    private final Path folder;
    private final InstantSource clock;
    private final SecureRandom random;
    private final Map<String, CertificateProfile> requested = new ConcurrentHashMap<>();

    private volatile CertificateAuthority authority;

    private PkiDirectory(Path folder, InstantSource clock, SecureRandom random) {
        this.folder = folder;
        this.clock = clock;
        this.random = random;
        this.authority = authority(folder, clock.instant(), random);
    }

    /// Opens the directory; creates it and its authority if they don't exist.
    ///
    /// @throws PkiException if the existing authority is incomplete or has expired
    public static PkiDirectory open(Path folder, InstantSource clock, SecureRandom random) {
        DurableFiles.createPrivate(folder);
        return new PkiDirectory(folder, clock, random);
    }

    /// The file of the CA certificate.
    public Path authorityCertificate() {
        return authorityFiles().certificate();
    }

    /// The certificate and the key of the CA.
    public IdentityFiles authorityFiles() {
        return authorityFiles(folder);
    }

    private static IdentityFiles authorityFiles(Path folder) {
        return new IdentityFiles(folder.resolve("ca.crt"), folder.resolve("ca.key"));
    }

    /// Returns the identity with this name; issues a new one if it does not exist or is no longer
    /// valid.
    public synchronized IdentityFiles identity(String name, CertificateProfile profile) {
        requested.put(name, profile);
        IdentityFiles files = files(name);
        Optional<String> fault = fault(files, profile);
        if (fault.isEmpty()) {
            return files;
        }

        if (Files.exists(files.certificate())) {
            LOG.info("Renewing {}: {}", files.certificate(), fault.get());
        }
        Identity issued = authority.issue(profile, clock.instant());
        List<X509Certificate> chain = new ArrayList<>(issued.chain());
        Path crossSigned = folder.resolve("ca" + ClusterKeys.CROSS_SIGNED);
        if (Files.exists(crossSigned)) {
            chain.addAll(PemFiles.certificates(crossSigned));
        }
        if (!isGenerated(files, profile)) {
            setAside(files);
        }
        write(files, new Identity(chain, issued.key()));
        return files;
    }

    /// Issues an identity that is neither stored nor renewed.
    public Identity issue(CertificateProfile profile, Duration validity) {
        return authority.issue(profile, clock.instant(), validity);
    }

    /// Like [#identity], for a certificate that only carries a public key. It is never renewed,
    /// because all that the old key has signed would become invalid.
    public IdentityFiles signingKey(String name, CertificateProfile profile) {
        IdentityFiles files = files(name);
        try {
            files.readPair();
        } catch (PkiException unusable) {
            if (Files.exists(files.certificate())) {
                LOG.info("Replacing {}: {}", files.key(), unusable.getMessage());
            }
            setAside(files);
            write(files, authority.issue(profile, clock.instant()));
        }
        return files;
    }

    private IdentityFiles files(String name) {
        return new IdentityFiles(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
    }

    /// Renews all requested identities that expire soon, or whose CA was replaced. Their users have
    /// to read the files again.
    public synchronized void renew() {
        try {
            authority = new CertificateAuthority(authorityFiles().readPair(), random);
        } catch (PkiException unusable) {
            LOG.warn("The previous CA stays in use: {}", unusable.getMessage());
        }
        requested.forEach(this::identity);
    }

    private Optional<String> fault(IdentityFiles files, CertificateProfile profile) {
        if (!Files.exists(files.certificate()) || !Files.exists(files.key())) {
            return Optional.of("its key or certificate is missing");
        }
        try {
            Identity identity = files.read();
            X509Certificate certificate = identity.certificate();
            Instant end = certificate.getNotAfter().toInstant();
            if (end.minus(RENEWED_BEFORE_END).isBefore(clock.instant())) {
                return Optional.of("it expires on " + end);
            }
            Instant start = certificate.getNotBefore().toInstant();
            if (start.isAfter(clock.instant())) {
                return Optional.of("it is not valid before " + start);
            }
            if (!identity.isPair()) {
                return Optional.of("its key does not match");
            }
            if (!IssuerCheck.isIssuedBy(certificate, authority.self().certificate())) {
                return Optional.of("another authority signed it");
            }
            if (!matches(certificate, profile)) {
                return Optional.of("its names or key type have changed");
            }
            return Optional.empty();
        } catch (PkiException | CertificateException e) {
            return Optional.of(Objects.requireNonNullElse(e.getMessage(), "it can't be read"));
        }
    }

    private static CertificateAuthority authority(Path folder, Instant now, SecureRandom random) {
        IdentityFiles files = authorityFiles(folder);
        if (!Files.exists(files.certificate())) {
            var authority = CertificateAuthority.create(AUTHORITY_NAME, now, random);
            setAside(files);
            write(files, authority.self());
            return authority;
        }
        if (!Files.exists(files.key())) {
            throw new PkiException(
                    "%s is there without %s: put the key back. %s"
                            .formatted(files.certificate(), files.key(), NEW_AUTHORITY));
        }

        Identity self = files.readPair();
        Instant end = self.certificate().getNotAfter().toInstant();
        if (end.isBefore(now)) {
            throw new PkiException(
                    "%s expired on %s: check the clock. %s"
                            .formatted(files.certificate(), end, NEW_AUTHORITY));
        }
        Instant start = self.certificate().getNotBefore().toInstant();
        if (start.isAfter(now)) {
            // The start goes on, because a machine without a battery may get its time later.
            LOG.warn(
                    "{} is not valid before {}: check the clock. {}",
                    files.certificate(),
                    start,
                    NEW_AUTHORITY);
        }
        return new CertificateAuthority(self, random);
    }

    /// Whether this class has issued the identity, under the present CA or an earlier one.
    private boolean isGenerated(IdentityFiles files, CertificateProfile profile) {
        try {
            X509Certificate certificate = files.readPair().certificate();
            X500Principal issuer = certificate.getIssuerX500Principal();
            return CertificateSubject.of(certificate).commonName().equals(profile.commonName())
                    && (issuer.getName().startsWith("CN=" + AUTHORITY_NAME)
                            || IssuerCheck.isIssuedBy(certificate, authority.self().certificate()));
        } catch (PkiException | CertificateException _) {
            return false;
        }
    }

    /// Keeps a key that an operator may have put here, because it may be the only copy.
    private static void setAside(IdentityFiles files) {
        if (!Files.exists(files.key())) {
            return;
        }
        try {
            Path aside = Files.createTempDirectory(files.key().resolveSibling("."), "replaced-");
            for (Path file : List.of(files.key(), files.certificate())) {
                if (Files.exists(file)) {
                    Files.move(file, aside.resolve(file.getFileName()));
                }
            }
            DurableFiles.sync(aside);
            LOG.warn(
                    "{} is moved to {}, because it is no generated key with its certificate. A"
                            + " certificate of your own belongs into --tls-cert-file",
                    files.key(),
                    aside.normalize());
        } catch (IOException e) {
            throw new PkiException("can't set " + files.key() + " aside", e);
        }
    }

    private static void write(IdentityFiles files, Identity identity) {
        DurableFiles.writeSecret(files.key(), PemFiles.keyText(identity));
        DurableFiles.writePublic(files.certificate(), PemFiles.bundle(identity.chain()));
    }

    private static boolean matches(X509Certificate certificate, CertificateProfile profile)
            throws CertificateException {
        CertificateSubject subject = CertificateSubject.of(certificate);
        return certificate.getPublicKey().getAlgorithm().equals(profile.keyKind().name())
                && names(certificate).equals(canonical(profile.hosts().stream()))
                && subject.commonName().equals(profile.commonName())
                && Set.copyOf(subject.organizations()).equals(Set.copyOf(profile.organizations()));
    }

    private static Set<String> names(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names == null) {
            return Set.of();
        }
        return canonical(names.stream().map(each -> String.valueOf(each.get(1))));
    }

    /// An IPv6 address has several spellings.
    private static Set<String> canonical(Stream<String> hosts) {
        return hosts.map(host ->
                        host.contains(":") ? InetAddress.ofLiteral(host).getHostAddress() : host)
                .collect(Collectors.toSet());
    }
}
