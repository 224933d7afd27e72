package io.leme.machinery.pki;

import io.leme.common.pem.KeyEncodings;
import io.leme.common.pem.PemBlock;
import io.leme.common.tls.Identity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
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
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/// Reads and writes keys and certificates in PEM format. A file may have both, and other text, in
/// any order.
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
        return certificates(file, PemBlock.all(pem));
    }

    private static List<X509Certificate> certificates(String file, List<PemBlock> blocks) {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemBlock block : blocks) {
            if (block.isCertificate()) {
                certificates.addAll(certificates(file, block));
            }
        }
        if (certificates.isEmpty()) {
            throw new PkiException(file + " does not hold a certificate");
        }
        return List.copyOf(certificates);
    }

    private static List<X509Certificate> certificates(String file, PemBlock block) {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(block.der()))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException | IllegalArgumentException e) {
            throw new PkiException(
                    "%s does not hold PEM certificates in line %d: %s"
                            .formatted(file, block.line(), e.getMessage()),
                    e);
        }
    }

    /// The certificates of a text, without those that can't be read.
    static List<X509Certificate> readableCertificates(byte[] pem) {
        return PemBlock.all(pem).stream()
                .filter(PemBlock::isCertificate)
                .flatMap(block -> {
                    try {
                        return certificates("", block).stream();
                    } catch (PkiException unreadable) {
                        return Stream.empty();
                    }
                })
                .toList();
    }

    /// Reads the first private key of a file: PKCS #8, or the older format of its algorithm. It
    /// must not be encrypted.
    public static PrivateKey privateKey(Path file) {
        return privateKey(file.toString(), read(file));
    }

    /// Like [#privateKey(Path)], from a text.
    ///
    /// @param file names the text in errors
    public static PrivateKey privateKey(String file, String pem) {
        return privateKey(file, PemBlock.all(pem));
    }

    private static PrivateKey privateKey(String file, List<PemBlock> blocks) {
        PemBlock block =
                blocks.stream()
                        .filter(PemBlock::isPrivateKey)
                        .findFirst()
                        .orElseThrow(() ->
                                new PkiException(
                                        file + " does not hold an unencrypted private key"));
        return key(file, block, KeyEncodings::privateKey);
    }

    /// Reads the public keys of a file; at least one. They may be in certificates, and those of
    /// private keys are computed. Encrypted keys count only if the file has nothing else.
    public static List<PublicKey> publicKeys(Path path) {
        String file = path.toString();
        List<PemBlock> blocks = read(path);
        List<PublicKey> keys = new ArrayList<>();
        for (PemBlock block : blocks) {
            if (block.isCertificate()) {
                certificates(file, block).forEach(each -> keys.add(each.getPublicKey()));
            } else if (block.label().endsWith("PUBLIC KEY")) {
                keys.add(key(file, block, KeyEncodings::publicKey));
            } else if (block.isPrivateKey() && !block.isEncrypted()) {
                keys.add(key(file, block, KeyEncodings::publicKeyOf));
            }
        }
        if (keys.isEmpty()) {
            blocks.forEach(block -> requirePlain(file, block));
            throw new PkiException(file + " does not hold a public key");
        }
        return List.copyOf(keys);
    }

    private interface KeyDecoding<K> {
        K decode(byte[] der) throws IOException;
    }

    // BouncyCastle reports malformed input by many unchecked exceptions.
    @SuppressWarnings("IllegalCatch")
    private static <K> K key(String file, PemBlock block, KeyDecoding<K> decoding) {
        requirePlain(file, block);
        try {
            return decoding.decode(block.der());
        } catch (IOException | RuntimeException e) {
            throw new PkiException(
                    "%s does not hold a key this program reads (%s) in line %d"
                            .formatted(file, block.label(), block.line()),
                    e);
        }
    }

    private static void requirePlain(String file, PemBlock block) {
        if (block.isEncrypted()) {
            throw new PkiException(
                    "%s holds an encrypted private key (%s): decrypt it with `openssl pkey`"
                            .formatted(file, block.label()));
        }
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
    /// public key (RFC 5915), as those of OpenSSL do.
    static String keyText(Identity identity) {
        return identity.key().getAlgorithm().equals("EC")
                ? write(new PKCS8Generator(withPublicKey(identity), null))
                : text(identity.key());
    }

    private static PrivateKeyInfo withPublicKey(Identity identity) {
        PrivateKeyInfo bare = PrivateKeyInfo.getInstance(identity.key().getEncoded());
        var certified =
                SubjectPublicKeyInfo.getInstance(
                        identity.certificate().getPublicKey().getEncoded());
        try {
            ECPrivateKey secret = ECPrivateKey.getInstance(bare.parsePrivateKey());
            return new PrivateKeyInfo(
                    bare.getPrivateKeyAlgorithm(),
                    new ECPrivateKey(secret.getPrivateKey(), null, certified.getPublicKeyData()));
        } catch (IOException e) {
            throw new PkiException("a key can't be encoded", e);
        }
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

    private static List<PemBlock> read(Path file) {
        try {
            return PemBlock.all(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            throw new PkiException(file + " does not exist", e);
        } catch (IOException e) {
            throw new PkiException(file + " can't be read: " + e.getMessage(), e);
        }
    }
}
