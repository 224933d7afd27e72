package io.leme.store.tls;

import io.leme.common.pem.KeyPairCheck;
import io.leme.common.pem.PemFile;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.files.DurableFiles;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The files of a certificate that a member issues to itself (etcd: `--auto-tls`). They are kept
/// across restarts, because clients may trust the certificate as their authority.
public record SelfSignedCertificate(Path certificate, Path privateKey) {
    private static final Logger LOG = LoggerFactory.getLogger(SelfSignedCertificate.class);
    private static final X500Name NAME = new X500Name("O=etcd");
    private static final int SERIAL_BITS = 127;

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
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            write(privateKey, new JcaPKCS8Generator(keys.getPrivate(), null));
            write(certificate, issue(keys, hosts, now.minus(BACKDATING), end));
        } catch (GeneralSecurityException | OperatorCreationException missing) {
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

    private static X509CertificateHolder issue(
            KeyPair keys, List<String> hosts, Instant begin, Instant end)
            throws IOException, OperatorCreationException {
        BigInteger serial = new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE);
        var builder =
                new JcaX509v3CertificateBuilder(
                        NAME, serial, Date.from(begin), Date.from(end), NAME, keys.getPublic());
        KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .addExtension(
                        Extension.keyUsage,
                        true,
                        new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyCertSign))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        if (!hosts.isEmpty()) {
            GeneralName[] names =
                    hosts.stream().map(SelfSignedCertificate::name).toArray(GeneralName[]::new);
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
        return builder.build(
                new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
    }

    private static GeneralName name(String host) {
        return new GeneralName(
                IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    /// Replaces a file atomically and durably. Like every temporary file, it is readable by its
    /// owner only.
    private static void write(Path file, Object content) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter pem = new JcaPEMWriter(text)) {
            pem.writeObject(content);
        }
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        try {
            DurableFiles.createDirectories(directory);
            Path temporary = Files.createTempFile(directory, null, null);
            Files.writeString(temporary, text.toString(), StandardCharsets.US_ASCII);
            DurableFiles.sync(temporary);
            DurableFiles.move(temporary, file);
        } catch (StorageException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }
}
