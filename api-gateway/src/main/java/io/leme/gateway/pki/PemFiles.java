package io.leme.gateway.pki;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMException;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/// Reads and writes keys and certificates in PEM format.
public final class PemFiles {
    private PemFiles() {}

    /// Reads the certificates of a file in their order; at least one.
    public static List<X509Certificate> certificates(Path file) {
        return certificates(file.toString(), read(file));
    }

    /// Like [#certificates(Path)], from a text.
    ///
    /// @param file names the text in errors
    public static List<X509Certificate> certificates(String file, String pem) {
        byte[] text = pem.getBytes(StandardCharsets.US_ASCII);
        List<X509Certificate> certificates = new ArrayList<>();

        try {
            var factory = CertificateFactory.getInstance("X.509");
            for (var each : factory.generateCertificates(new ByteArrayInputStream(text))) {
                certificates.add((X509Certificate) each);
            }
        } catch (CertificateException e) {
            throw new PkiException(file + " does not hold PEM certificates", e);
        }

        if (certificates.isEmpty()) {
            throw new PkiException(file + " does not hold a certificate");
        }
        return List.copyOf(certificates);
    }

    /// Reads the first unencrypted private key of a file: PKCS #8, or the older format of its
    /// algorithm.
    public static PrivateKey privateKey(Path file) {
        return privateKey(file.toString(), read(file));
    }

    /// Like [#privateKey(Path)], from a text.
    ///
    /// @param file names the text in errors
    public static PrivateKey privateKey(String file, String pem) {
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            for (Object each = parser.readObject(); each != null; each = parser.readObject()) {
                if (each instanceof PrivateKeyInfo info) {
                    return converter().getPrivateKey(info);
                }
                if (each instanceof PEMKeyPair pair) {
                    return converter().getPrivateKey(pair.getPrivateKeyInfo());
                }
            }
        } catch (PEMException e) {
            throw new PkiException(file + " does not hold a private key this program reads", e);
        } catch (IOException e) {
            throw new PkiException(file + " is not PEM", e);
        }
        throw new PkiException(file + " does not hold an unencrypted private key");
    }

    /// Reads the public keys of a file; at least one. They may be in certificates or private keys.
    public static List<PublicKey> publicKeys(Path file) {
        List<PublicKey> keys = new ArrayList<>();
        try (PEMParser parser = new PEMParser(new StringReader(read(file)))) {
            for (Object each = parser.readObject(); each != null; each = parser.readObject()) {
                Optional<SubjectPublicKeyInfo> found = PublicKeyInfos.of(each);
                if (found.isPresent()) {
                    keys.add(converter().getPublicKey(found.get()));
                }
            }
        } catch (IOException e) {
            throw new PkiException(file + " does not hold keys this program reads", e);
        }
        if (keys.isEmpty()) {
            throw new PkiException(file + " does not hold a public key");
        }
        return List.copyOf(keys);
    }

    /// Maps elliptic curve keys to the algorithm `EC`. By default they are looked up as `ECDSA`
    /// where BouncyCastle is registered as a provider, as the official Kubernetes client does, and
    /// the JDK's TLS ignores such keys.
    private static JcaPEMKeyConverter converter() {
        return new JcaPEMKeyConverter()
                .setAlgorithmMapping(X9ObjectIdentifiers.id_ecPublicKey, "EC");
    }

    /// A certificate as PEM text.
    public static String text(X509Certificate certificate) {
        return write(certificate);
    }

    /// A private key as PEM text, PKCS #8.
    public static String text(PrivateKey key) {
        try {
            return write(new JcaPKCS8Generator(key, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The private key of an identity as PEM text, PKCS #8. An elliptic curve key includes its
    /// public key.
    static String keyText(Identity identity) {
        return identity.key().getAlgorithm().equals("EC")
                ? write(new PKCS8Generator(EllipticCurveKeys.withPublicKey(identity), null))
                : text(identity.key());
    }

    private static String write(Object what) {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(what);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            throw new PkiException(file + " does not exist", e);
        } catch (IOException e) {
            throw new PkiException(file + " can't be read: " + e.getMessage(), e);
        }
    }
}
