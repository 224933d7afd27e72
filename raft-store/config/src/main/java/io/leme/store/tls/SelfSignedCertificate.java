package io.leme.store.tls;

import io.leme.common.file.DurableFiles;
import io.leme.common.pem.KeyPairCheck;
import io.leme.common.pem.PemBlock;
import io.leme.common.pem.PemFile;
import io.leme.common.tls.CertificateBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The files of a certificate that a member issues to itself (etcd: `--auto-tls`). They are kept
/// across restarts, because clients may trust the certificate as their authority.
public record SelfSignedCertificate(Path certificate, Path privateKey) {
    private static final Logger LOG = LoggerFactory.getLogger(SelfSignedCertificate.class);
    private static final X500Name NAME = new X500Name("O=etcd");

    /// X.509 has no years after 9999.
    private static final int MOST_YEARS = 1_000;

    /// Allows for clients whose clocks are behind.
    private static final Duration BACKDATING = Duration.ofHours(1);

    /// Writes both files, unless they have a pair that has not expired. A crash between the two
    /// leaves no such pair, so the next start writes them again.
    public void ensure(List<String> hosts, Instant now, int validYears) throws IOException {
        if (isValidAt(now)) {
            return;
        }
        Instant end = now.plus(Duration.ofDays(365L * Math.min(validYears, MOST_YEARS)));
        try {
            var random = new SecureRandom();
            KeyPair keys = CertificateBuilder.newKeys("EC", random);
            byte[] key = keys.getPublic().getEncoded();
            X509Certificate issued =
                    new CertificateBuilder(NAME, NAME, key, now.minus(BACKDATING), end, random)
                            .authority(true)
                            .keyUsage(KeyUsage.digitalSignature | KeyUsage.keyCertSign)
                            .purposes(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth)
                            .hosts(hosts)
                            .sign(keys.getPrivate());
            write(privateKey, PemBlock.text("PRIVATE KEY", keys.getPrivate().getEncoded()));
            write(certificate, PemBlock.text("CERTIFICATE", issued.getEncoded()));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every Java has ECDSA", missing);
        }
        LOG.warn("generated the self-signed certificate {}, valid until {}", certificate, end);
    }

    private boolean isValidAt(Instant now) {
        try {
            X509Certificate existing = new PemFile(certificate).certificates().getFirst();
            return KeyPairCheck.isPair(existing, new PemFile(privateKey).privateKey())
                    && existing.getNotAfter().toInstant().isAfter(now);
        } catch (IOException unusable) {
            return false;
        }
    }

    private static void write(Path file, String text) throws IOException {
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        try {
            DurableFiles.createDirectories(directory);
            DurableFiles.writeSecret(file, text);
            DurableFiles.sync(directory);
        } catch (UncheckedIOException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }
}
